package io.heliograph.ingestlog.aside;

import static java.util.Objects.requireNonNull;
import static java.util.stream.Collectors.joining;

import com.google.common.base.Splitter;
import io.heliograph.base.file.DurableFiles;
import io.heliograph.ingestlog.AppendResult;
import io.heliograph.ingestlog.FrameKind;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.ingestlog.IngestLog;
import io.heliograph.ingestlog.LogEntry;
import io.heliograph.ingestlog.LogReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Appends a dead-lettered frame to the log again, exactly once. The file is first renamed to
 * include the log's end offsets. After a crash, the log is searched from these offsets for the
 * frame's request ID. Confined to one thread.
 */
final class DeadLetterReplay {

  private static final String MARK = ".returning";

  private final IngestLog log;

  /** The file's name without the suffix that marks an append in progress. */
  private final String name;

  private Path file;

  DeadLetterReplay(IngestLog log, Path file) {
    this.log = log;
    this.file = file;
    String found = file.getFileName().toString();
    int mark = found.indexOf(MARK);
    this.name = mark < 0 ? found : found.substring(0, mark);
  }

  /** Whether an earlier attempt to append this frame was interrupted. */
  boolean hasStarted() {
    return !file.getFileName().toString().equals(name);
  }

  /**
   * Appends the frame. Returns true if the file is no longer needed, false if the log rejected it.
   */
  boolean run() throws IOException {
    IngestFrame frame = DeadLetterFile.readFrame(file);
    if (frame.kind() == FrameKind.DELETION) {
      // A late deletion would remove rows that arrived since. Its requester never got a
      // confirmation.
      return true;
    }
    if (hasStarted() && isInLog(frame)) {
      return true;
    }
    rename(name + MARK + endOffsets());
    if (log.append(frame).join() instanceof AppendResult.Rejected) {
      rename(name);
      return false;
    }
    return true;
  }

  private String endOffsets() {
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
    String endOffsets = file.getFileName().toString().substring(name.length() + MARK.length() + 1);
    int partition = 0;
    for (String end : Splitter.on('-').split(endOffsets)) {
      if (isInLog(frame, partition++, Long.parseLong(end))) {
        return true;
      }
    }
    return false;
  }

  private boolean isInLog(IngestFrame frame, int partition, long fromOffset) {
    if (log.startOffset(partition) > fromOffset) {
      // The log has deleted the first frame after that offset, which was this frame, so consumers
      // have processed it.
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

  /** Deletes the file, because the log will deliver the frame again. */
  void finish() throws IOException {
    Files.delete(file);
    forceDirectory();
  }
}
