package io.heliograph.ingestlog.file.segment;

import io.heliograph.base.file.CorruptFileException;
import io.heliograph.base.file.StorageException;
import io.heliograph.ingestlog.file.segment.SegmentHeader.Predecessor;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Reads every byte of an ingest log that no process has open, and reports corrupt and quarantined
 * data, one line per finding. Read-only. Confined to one thread.
 */
public final class LogVerifier {

  /*
   * Segments are read newest first, because each records where the previous one ends. Invalid bytes
   * at the end of the newest segment may be a torn write or corrupt acknowledged frames. The two
   * cannot be distinguished, so the bytes are reported. The next server start discards them.
   */

  private final Path directory;
  private final Consumer<String> corruption;

  /** The predecessor recorded in the most recently read segment. */
  private @Nullable Predecessor expected;

  private long frames;

  private LogVerifier(Path directory, Consumer<String> corruption) {
    this.directory = directory;
    this.corruption = corruption;
  }

  /**
   * Verifies a log.
   *
   * @param directory the log's directory; nothing is read if it does not exist
   * @param corruption receives each finding, with file and offset
   * @return the number of intact frames
   * @throws IOException if a directory cannot be listed
   */
  public static long verify(Path directory, Consumer<String> corruption) throws IOException {
    LogVerifier verifier = new LogVerifier(directory, corruption);
    for (Path segment : files(directory, "*" + SegmentLayout.FILE_SUFFIX).reversed()) {
      try {
        verifier.verifySegment(segment);
      } catch (StorageException e) {
        corruption.accept(String.valueOf(e.getMessage()));
      }
    }
    for (Path bytes : files(directory.resolve(Quarantine.DIRECTORY), "*")) {
      corruption.accept("corrupt ingest log data in quarantine: " + bytes);
    }
    return verifier.frames;
  }

  private static List<Path> files(Path directory, String pattern) throws IOException {
    List<Path> files = new ArrayList<>();
    if (Files.isDirectory(directory)) {
      try (DirectoryStream<Path> found = Files.newDirectoryStream(directory, pattern)) {
        found.forEach(files::add);
      }
    }
    files.sort(Comparator.comparing(file -> file.getFileName().toString()));
    return files;
  }

  private void verifySegment(Path path) throws IOException {
    SegmentHeader header = verifyHeader(path);
    Predecessor expectedSegment = expected;
    long end = Files.size(path);
    if (expectedSegment != null) {
      if (header.sequence() > expectedSegment.sequence()) {
        // Left over from a failed attempt, so none of its frames is valid.
        return;
      }
      if (header.sequence() == expectedSegment.sequence()) {
        end = expectedSegment.endPosition();
      } else {
        corruption.accept(
            "missing file "
                + directory.resolve(SegmentLayout.fileName(expectedSegment.sequence())));
      }
    }
    expected = header.predecessor();
    verifyFrames(path, header, end);
  }

  private SegmentHeader verifyHeader(Path path) throws IOException {
    ByteBuffer found = SegmentBytes.read(path, 0, SegmentLayout.FRAMES_START);
    SegmentHeader header = SegmentLayout.decode(path, found);
    int difference = SegmentLayout.firstCorruption(path, found);
    if (difference >= 0) {
      corruption.accept(
          new CorruptFileException(path, difference, "a copy of the header is corrupt")
              .getMessage());
    }
    return header;
  }

  private void verifyFrames(Path path, SegmentHeader header, long end) {
    try (SegmentCursor cursor = new SegmentCursor(path, header)) {
      for (SegmentCursor.Step step = cursor.step(end, frame -> true);
          step != SegmentCursor.Step.END;
          step = cursor.step(end, frame -> true)) {
        if (step == SegmentCursor.Step.CORRUPTION) {
          long bytes = cursor.position() - cursor.corruptionStart();
          corruption.accept(
              new CorruptFileException(
                      path, cursor.corruptionStart(), bytes + " bytes are not valid frames")
                  .getMessage());
        } else if (!cursor.frame().isMark()) {
          frames++;
        }
      }
    }
  }
}
