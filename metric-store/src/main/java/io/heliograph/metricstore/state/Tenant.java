package io.heliograph.metricstore.state;

import io.heliograph.metricstore.block.BlockReader;
import io.heliograph.metricstore.head.Generation;
import io.heliograph.metricstore.head.LimitedPoints;
import io.heliograph.metricstore.manifest.FrameRange;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** A tenant's name, directory and present view. Thread-safe. */
public final class Tenant {

  private final String name;
  private final Path directory;
  private final LimitedPoints limited = new LimitedPoints();
  private final OversizedDays oversizedDays = new OversizedDays();
  private final Object updateLock = new Object();
  private volatile TenantView view = TenantView.EMPTY;

  Tenant(String name, Path directory) {
    this.name = name;
    this.directory = directory;
  }

  public String name() {
    return name;
  }

  Path directory() {
    return directory;
  }

  /** The points that came for more series than the limits allow, since the start. */
  public LimitedPoints limited() {
    return limited;
  }

  OversizedDays oversizedDays() {
    return oversizedDays;
  }

  public TenantView view() {
    return view;
  }

  void update(UnaryOperator<TenantView> edit) {
    synchronized (updateLock) {
      view = edit.apply(view);
    }
  }

  /** Runs an action on what there is now; its blocks stay open until the action returns. */
  public <T> T withBlocks(Function<TenantView, T> action) {
    while (true) {
      TenantView now = view;
      List<BlockReader> held = new ArrayList<>();
      try {
        // If a block has gone meanwhile, there is a newer view without it.
        if (now.blocks().map(HeldBlock::reader).allMatch(block -> retain(block, held))) {
          return action.apply(now);
        }
      } finally {
        held.forEach(BlockReader::release);
      }
    }
  }

  private static boolean retain(BlockReader block, List<BlockReader> held) {
    return block.retain() && held.add(block);
  }

  /** The generation that takes points from a log partition, if there is one. */
  public Optional<Generation> currentGeneration(int partition) {
    return view.current(partition).map(GenerationView::generation);
  }

  /**
   * Begins a generation, or begins one again that has no points.
   *
   * @param frames open; there is no other generation that takes points from that partition
   */
  public void begin(Generation generation, FrameRange frames) {
    update(now -> now.withGeneration(GenerationView.of(generation, frames)));
  }

  /**
   * Freezes the points that are in no block. Not to be called while a frame is applied.
   *
   * @param sequence number of this stretch of points
   */
  public void freeze(long sequence) {
    for (GenerationView each : view.generations()) {
      Generation generation = each.generation();
      Generation.Frozen frozen = each.isEnded() ? null : generation.freeze(sequence);
      if (frozen != null) {
        update(now -> now.edit(generation, old -> old.withFrozen(frozen, generation.buffer())));
      }
    }
  }

  /**
   * Ends the generation that takes points from a log partition, unless it has none yet. All of its
   * points are frozen.
   *
   * @param offset the first frame that is not its
   */
  public void end(int partition, long offset) {
    currentGeneration(partition)
        .filter(generation -> !generation.isEmpty())
        .ifPresent(generation -> update(now -> now.edit(generation, old -> old.endedAt(offset))));
  }
}
