package io.heliograph.storage.partition.maintenance;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;

/** Applies deletions to the rollups that a {@link RollupFreezer} has stored. Thread-safe. */
public interface FrozenEditor {

  /** For a store without rollups. */
  FrozenEditor NONE = _ -> Result.EMPTY;

  /** Writes one durable file. */
  interface Writer {
    void write(Path file) throws IOException;
  }

  /**
   * @param files all frozen rollups of the rewritten partition, by name
   * @param hasChanges whether the partition must be rewritten even if it loses no row
   */
  record Result(Map<String, Writer> files, boolean hasChanges) {
    static final Result EMPTY = new Result(Map.of(), false);
  }

  /** Computes the rollups of a thinned partition after a deletion, without changing any file. */
  Result edit(PageEdits rows);
}
