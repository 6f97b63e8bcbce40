package io.heliograph.storage.engine;

import io.heliograph.storage.Intervals;
import io.heliograph.storage.LogEnds;
import io.heliograph.storage.LogPosition;
import io.heliograph.storage.engine.directory.StoreManifest;
import io.heliograph.storage.engine.lane.LaneCount;
import io.heliograph.storage.engine.shard.StoreSetup;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntToLongFunction;

/**
 * How far a store has come in the log, and what its manifest says of that. Confined to the consumer
 * thread, but for the methods that say otherwise.
 */
final class StorePosition {

  /**
   * Frames that the store may have passed without a row of its own before it says so: hardly any
   * work after a restart, and an idle server, whose log has a time frame now and then, lets the
   * disk rest.
   */
  private static final long UNTOLD_FRAMES = 64;

  /** Time after which it says so whatever their number: they may be large. */
  private static final Duration UNTOLD_TIME = Duration.ofMinutes(10);

  private final StoreSetup setup;
  private final LogNotes notes;

  /** By log partition: every frame below was applied since the store was opened. */
  private final Map<Integer, Long> applied = new TreeMap<>();

  /** As the manifest says. */
  private volatile LogEnds committed = LogEnds.NONE;

  private volatile LaneCount lanes = LaneCount.ONE;

  /** Whether there may be more to say than the manifest does. */
  private volatile boolean isStale;

  /** Whether the consumer's notes have changed though the store may have come no further. */
  private boolean areNotesStale;

  private Instant written = Instant.EPOCH;

  StorePosition(StoreSetup setup, LogNotes notes) {
    this.setup = setup;
    this.notes = notes;
  }

  /** Goes on from a manifest, the last one. */
  void restore(StoreManifest manifest) {
    applied.clear();
    committed = manifest.ends();
    lanes = manifest.lanes();
    notes.restore(manifest.notes());
  }

  /** Begins at {@code offset} in a log partition that the store has no position in. */
  void beginAt(int logPartition, long offset) {
    Map<Integer, Long> ends = offsets(committed);
    if (ends.putIfAbsent(logPartition, offset) == null) {
      committed = ends(ends);
    }
  }

  void apply(int logPartition, long end) {
    applied.put(logPartition, end);
  }

  LogEnds applied() {
    return ends(applied);
  }

  /** The frames that the log may forget. Any thread. */
  LogEnds committed() {
    return committed;
  }

  /** To how many lanes frames are dealt. Any thread. */
  LaneCount lanes() {
    return lanes;
  }

  /** Another number holds from now on; the next commit says so. */
  void changeLanes(LaneCount changed) {
    lanes = changed;
    notesChanged();
  }

  /** Some shard has committed. Any thread. */
  void shardCommitted() {
    isStale = true;
  }

  void notesChanged() {
    isStale = true;
    areNotesStale = true;
  }

  /** Whether the manifest should be written: after a commit, and now and then without one. */
  boolean isDue(Instant now) {
    boolean isFar = applied().frames() - committed.frames() >= UNTOLD_FRAMES;
    Duration interval = isFar ? setup.config().checkpointInterval() : UNTOLD_TIME;
    return isStale || Intervals.isOver(written, interval, now);
  }

  /**
   * Writes the manifest if there is more to say.
   *
   * @param firstUncommitted by log partition: the first frame that a shard would need again
   */
  void commit(IntToLongFunction firstUncommitted) {
    Map<Integer, Long> ends = offsets(committed);
    applied.forEach((partition, end) ->
        ends.merge(partition, Math.min(end, firstUncommitted.applyAsLong(partition)), Math::max));
    LogEnds now = ends(ends);
    if (areNotesStale || !now.equals(committed)) {
      new StoreManifest(now, lanes, notes.encode()).write(setup.directory());
      committed = now;
    }
    isStale = false;
    areNotesStale = false;
    written = setup.environment().clock().instant();
  }

  private static Map<Integer, Long> offsets(LogEnds ends) {
    Map<Integer, Long> offsets = new TreeMap<>();
    ends.positions().forEach(end -> offsets.put(end.partition(), end.offset()));
    return offsets;
  }

  private static LogEnds ends(Map<Integer, Long> offsets) {
    List<LogPosition> positions = new ArrayList<>(offsets.size());
    offsets.forEach((partition, end) -> positions.add(new LogPosition(partition, end)));
    return new LogEnds(positions);
  }
}
