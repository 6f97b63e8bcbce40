package io.heliograph.archive.log;

import io.heliograph.archive.layout.ArchiveKeys;
import io.heliograph.objectstore.Content;
import io.heliograph.objectstore.ObjectStore;
import io.heliograph.objectstore.StoredObject;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.UUID;

/**
 * Objects that record whether the server of a shipped log is running or has stopped with every
 * frame shipped. A restore reads them to decide whether anything can be missing after the last
 * frame. Thread-safe.
 */
public final class RunMarks {

  private static final String STARTED = "started";
  private static final String STOPPED = ".stopped";

  private final ObjectStore store;

  private final String prefix;

  /** How a shipped log ends. */
  public enum Ending {
    /** The server stopped after it had shipped every frame, and shipped none later. */
    CLEAN,
    /** The server may have acknowledged more. */
    OPEN,
    /** The log was shipped by a release that wrote no marks. */
    UNRECORDED
  }

  public RunMarks(ObjectStore store, int timeline) {
    this.store = store;
    this.prefix = ArchiveKeys.runs(timeline);
  }

  /** Records that the server runs, which invalidates its earlier stops. */
  public void started(UUID process) throws IOException {
    store.put(prefix + STARTED, Content.of(process.toString().getBytes(StandardCharsets.UTF_8)));
    for (StoredObject mark : store.list(prefix)) {
      if (mark.key().endsWith(STOPPED)) {
        store.delete(mark.key());
      }
    }
  }

  /** Whether another process has recorded its start since this one did. */
  public boolean isReplaced(UUID process) throws IOException {
    return store
        .get(prefix + STARTED)
        .filter(id -> !new String(id, StandardCharsets.UTF_8).equals(process.toString()))
        .isPresent();
  }

  /** Records that the server has stopped, and that its log ends at a shipped offset. */
  public void stopped(long endOffset) throws IOException {
    store.put(stopKey(endOffset), Content.of(new byte[0]));
  }

  /** How the log ends for a restore that has replayed it up to an offset. */
  public Ending ending(long endOffset) throws IOException {
    List<String> keys = store.list(prefix).stream().map(StoredObject::key).toList();
    if (keys.isEmpty()) {
      return Ending.UNRECORDED;
    }
    return keys.contains(stopKey(endOffset)) ? Ending.CLEAN : Ending.OPEN;
  }

  private String stopKey(long endOffset) {
    return prefix + endOffset + STOPPED;
  }
}
