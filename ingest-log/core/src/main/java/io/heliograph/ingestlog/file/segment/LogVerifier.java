package io.heliograph.ingestlog.file.segment;

import io.heliograph.ingestlog.file.segment.SegmentHeader.Predecessor;
import io.heliograph.storage.file.CorruptFileException;
import io.heliograph.storage.file.StorageException;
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
 * Reads every byte of an ingest log that no process has open, and reports what is damaged or in
 * quarantine, one line each. Changes nothing. Confined to one thread.
 */
public final class LogVerifier {

  /*
   * Segments are read from the newest back, since each says where the one before it ends. What the
   * newest has at its end and is no frame may be left of a group that a crash cut off, or of frames
   * that were acknowledged: nobody can tell, so it is reported. The next start of a server cuts it.
   */

  private final Path directory;
  private final Consumer<String> damage;

  /** The predecessor that the segment read last names. */
  private @Nullable Predecessor expected;

  private long frames;

  private LogVerifier(Path directory, Consumer<String> damage) {
    this.directory = directory;
    this.damage = damage;
  }

  /**
   * Verifies a log.
   *
   * @param directory of the log; nothing is read if it isn't there
   * @param damage is told what is damaged, with file and offset
   * @return intact frames
   * @throws IOException if a directory can't be listed
   */
  public static long verify(Path directory, Consumer<String> damage) throws IOException {
    LogVerifier verifier = new LogVerifier(directory, damage);
    for (Path segment : files(directory, "*" + SegmentLayout.FILE_SUFFIX).reversed()) {
      try {
        verifier.verifySegment(segment);
      } catch (StorageException e) {
        damage.accept(String.valueOf(e.getMessage()));
      }
    }
    for (Path bytes : files(directory.resolve(Quarantine.DIRECTORY), "*")) {
      damage.accept("damaged bytes of the ingest log in quarantine: " + bytes);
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
    Predecessor named = expected;
    long end = Files.size(path);
    if (named != null) {
      if (header.sequence() > named.sequence()) {
        // Left by a failed attempt: no frame of it counts.
        return;
      }
      if (header.sequence() == named.sequence()) {
        end = named.endPosition();
      } else {
        damage.accept(
            "missing file " + directory.resolve(SegmentLayout.fileName(named.sequence())));
      }
    }
    expected = header.predecessor();
    verifyFrames(path, header, end);
  }

  private SegmentHeader verifyHeader(Path path) throws IOException {
    ByteBuffer found = SegmentBytes.read(path, 0, SegmentLayout.FRAMES_START);
    SegmentHeader header = SegmentLayout.decode(path, found);
    int difference = SegmentLayout.firstDamage(path, found);
    if (difference >= 0) {
      damage.accept(
          new CorruptFileException(path, difference, "header (expected: both copies intact)")
              .getMessage());
    }
    return header;
  }

  private void verifyFrames(Path path, SegmentHeader header, long end) {
    try (SegmentCursor cursor = new SegmentCursor(path, header)) {
      for (SegmentCursor.Step step = cursor.step(end, frame -> true);
          step != SegmentCursor.Step.END;
          step = cursor.step(end, frame -> true)) {
        if (step == SegmentCursor.Step.DAMAGE) {
          long bytes = cursor.position() - cursor.damageStart();
          damage.accept(
              new CorruptFileException(
                      path, cursor.damageStart(), bytes + " bytes (expected: intact frames)")
                  .getMessage());
        } else if (!cursor.frame().isMark()) {
          frames++;
        }
      }
    }
  }
}
