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

/** A tenant's name, directory and current view. Thread-safe. */
public final class Tenant {

  private final String name;
  private final Path directory;
  private final LimitedPoints limited = new LimitedPoints();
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

  /** The points that exceeded a series limit since startup. */
  public LimitedPoints limited() {
    return limited;
  }

  public TenantView view() {
    return view;
  }

  void update(UnaryOperator<TenantView> edit) {
    synchronized (updateLock) {
      view = edit.apply(view);
    }
  }

  /** Runs an action on the current view, whose blocks stay open until the action returns. */
  public <T> T withBlocks(Function<TenantView, T> action) {
    while (true) {
      TenantView now = view;
      List<BlockReader> held = new ArrayList<>();
      try {
        // If a block was released concurrently, retry with the newer view.
        if (now.blocks().map(OpenBlock::reader).allMatch(block -> retain(block, held))) {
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

  /** The open generation for a log partition, if there is one. */
  public Optional<Generation> currentGeneration(int partition) {
    return view.current(partition).map(GenerationView::generation);
  }

  /**
   * Starts a generation, or restarts an empty one.
   *
   * @param frames an open range; the partition must have no other open generation
   */
  public void begin(Generation generation, FrameRange frames) {
    update(now -> now.withGeneration(GenerationView.of(generation, frames)));
  }

  /**
   * Freezes the points that are not yet in a block. Must not be called while a frame is applied.
   *
   * @param sequence sequence number of this batch of points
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
   * Ends the open generation of a log partition, unless it is empty. All its points must already be
   * frozen.
   *
   * @param offset the first frame that does not belong to the generation
   */
  public void end(int partition, long offset) {
    currentGeneration(partition)
        .filter(generation -> !generation.isEmpty())
        .ifPresent(generation -> update(now -> now.edit(generation, old -> old.endedAt(offset))));
  }
}
