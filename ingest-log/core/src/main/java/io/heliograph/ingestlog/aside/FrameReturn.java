package io.heliograph.ingestlog.aside;

import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.joining;

import com.google.common.base.Splitter;
import io.heliograph.ingestlog.AppendResult;
import io.heliograph.ingestlog.FrameKind;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.ingestlog.IngestLog;
import io.heliograph.ingestlog.LogEntry;
import io.heliograph.ingestlog.LogReader;
import io.heliograph.storage.file.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Appends a frame that was set aside to the log again, once. Before that, the file is renamed and
 * says in its name where the log ended: after a crash, the frame's request ID is looked for behind
 * that place. Confined to one thread.
 */
final class FrameReturn {

  private static final String MARK = ".returning";

  private final IngestLog log;

  /** Its name without a mark. */
  private final String name;

  private Path file;

  FrameReturn(IngestLog log, Path file) {
    this.log = log;
    this.file = file;
    String found = file.getFileName().toString();
    int mark = found.indexOf(MARK);
    this.name = mark < 0 ? found : found.substring(0, mark);
  }

  /** Whether an earlier start was interrupted here. */
  boolean hasBegun() {
    return !file.getFileName().toString().equals(name);
  }

  /** Whether the frame is in the log again; if not, the log has refused it. */
  boolean run() throws IOException {
    IngestFrame frame = SetAsideFile.readFrame(file);
    if (frame.kind() == FrameKind.DELETION) {
      // It would hit rows that came since. Its requester was not told that it was done.
      return true;
    }
    if (hasBegun() && isInLog(frame)) {
      return true;
    }
    rename(name + MARK + ends());
    if (log.append(frame).join() instanceof AppendResult.Refused) {
      rename(name);
      return false;
    }
    return true;
  }

  private String ends() {
    return IntStream.range(0, log.partitions())
        .mapToObj(partition -> "-" + log.endOffset(partition))
        .collect(joining());
  }

  private void rename(String newName) throws IOException {
    Path renamed = file.resolveSibling(newName);
    Files.move(file, renamed, StandardCopyOption.ATOMIC_MOVE);
    file = renamed;
    forceDirectory();
  }

  private void forceDirectory() throws IOException {
    DurableFiles.forceDirectory(requireNonNull(file.toAbsolutePath().getParent(), "parent"));
  }

  private boolean isInLog(IngestFrame frame) {
    String ends = file.getFileName().toString().substring(name.length() + MARK.length() + 1);
    int partition = 0;
    for (String end : Splitter.on('-').split(ends)) {
      if (isInLog(frame, partition++, Long.parseLong(end))) {
        return true;
      }
    }
    return false;
  }

  private boolean isInLog(IngestFrame frame, int partition, long fromOffset) {
    if (log.startOffset(partition) > fromOffset) {
      // Consumers have had what came first behind that place, and that was this frame.
      return true;
    }
    try (LogReader reader = log.openReader(partition, fromOffset, Set.of(frame.kind()))) {
      while (reader.nextOffset() < log.endOffset(partition)) {
        if (reader.poll(Duration.ZERO) instanceof LogEntry.Delivered found
            && Objects.equals(frame.requestId(), found.frame().requestId())) {
          return true;
        }
      }
    }
    return false;
  }

  /** Deletes the file: the frame comes from the log again. */
  void finish() throws IOException {
    Files.delete(file);
    forceDirectory();
  }
}
