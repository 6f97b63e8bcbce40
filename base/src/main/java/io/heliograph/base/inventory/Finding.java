package io.heliograph.base.inventory;

import io.heliograph.base.file.CorruptFileException;
import io.heliograph.base.warning.Warning;
import io.heliograph.base.warning.WarningKind;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * A difference between an inventory and the disk. Immutable.
 *
 * @param message names the file and the defect
 */
public record Finding(Entry entry, Defect defect, String message) {

  /** A store may replace files while they are probed, so a defect must show this often in a row. */
  private static final int ATTEMPTS = 4;

  /** The kinds of differences. */
  public enum Defect {
    /** The file is missing, or a part of it. */
    MISSING,
    /** The file is usable, but lacks data that was added later. */
    LACKS_DATA,
    /** The file is usable, but lacks later edits, so it may have deleted data. */
    LACKS_EDITS,
    /** The store cannot account for the file, and neither reads nor deletes it. */
    UNKNOWN
  }

  /** Compares an entry with the disk; empty if they agree. */
  static Optional<Finding> of(Entry entry, Probe probe) throws IOException {
    Optional<Finding> found = probeOnce(entry, probe);
    for (int attempt = 1; attempt < ATTEMPTS && found.isPresent(); attempt++) {
      found = probeOnce(entry, probe);
    }
    return found;
  }

  private static Optional<Finding> probeOnce(Entry entry, Probe probe) throws IOException {
    try {
      Revision found = probe.revisionOf(entry);
      if (!found.isBefore(entry.revision())) {
        return Optional.empty();
      }
      Defect defect =
          found.extent() < entry.revision().extent() ? Defect.LACKS_DATA : Defect.LACKS_EDITS;
      return Optional.of(new Finding(entry, defect, "an older copy has replaced " + entry.path()));
    } catch (NoSuchFileException e) {
      return Optional.of(new Finding(entry, Defect.MISSING, "missing file " + e.getFile()));
    } catch (CorruptFileException e) {
      return Optional.of(new Finding(entry, Defect.MISSING, String.valueOf(e.getMessage())));
    }
  }

  /** A file that a store cannot account for. */
  public static Finding unknown(Path file) {
    Entry entry = Entry.data(file, Revision.of(0), 0, Content.NONE);
    return new Finding(entry, Defect.UNKNOWN, "no manifest lists " + file);
  }

  public Path path() {
    return entry.path();
  }

  /** Whether an operator still has to act. */
  public boolean isProblem() {
    return entry.role() != Entry.Role.LOST;
  }

  Warning warning() {
    WarningKind kind = isProblem() ? WarningKind.UNREADABLE : WarningKind.DATA_LOST;
    return kind.warning("stored data is missing: " + message);
  }

  public boolean isOfManifest() {
    return entry.role() == Entry.Role.MANIFEST;
  }
}
