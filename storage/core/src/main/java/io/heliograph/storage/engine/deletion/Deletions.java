package io.heliograph.storage.engine.deletion;

import io.heliograph.storage.partition.SealedPartition;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * A store's pending deletions. Confined to the consumer thread, except for {@link #await}.
 *
 * <p>Only one deletion runs at a time, because two could rewrite the same partition. Later
 * deletions may overtake a blocked one, so a partition can reflect a later deletion but not an
 * earlier one. Other servers may never have that state, and the row count does not identify it. A
 * partition is therefore neither uploaded nor evicted while a deletion is pending for it.
 */
public final class Deletions {

  /** The delay before unreadable objects are retried. */
  static final Duration RETRY_PAUSE = Duration.ofSeconds(30);

  private record Paused(Deletion deletion, long sinceNanos) {}

  /** All incomplete deletions, including failed and abandoned ones. */
  private final List<Deletion> unfinished = new CopyOnWriteArrayList<>();

  private final Queue<Deletion> working = new ArrayDeque<>();
  private final Queue<Paused> paused = new ArrayDeque<>();

  /** Abandoned deletions. They count as pending until resubmitted, before the next step. */
  private final List<Deletion> abandoned = new ArrayList<>();

  public void add(Deletion deletion) {
    unfinished.add(deletion);
    working.add(deletion);
  }

  /** Whether a deletion may be reading or editing a partition now. */
  public boolean isWorking() {
    return !working.isEmpty();
  }

  /** Whether a step is ready to run. */
  public boolean hasWork(long nowNanos) {
    while (!paused.isEmpty() && nowNanos - paused.element().sinceNanos() >= RETRY_PAUSE.toNanos()) {
      working.add(paused.remove().deletion());
    }
    return !working.isEmpty();
  }

  /** Resumes all paused deletions, because a stub now refers to a different object. */
  public void retry() {
    paused.forEach(pause -> working.add(pause.deletion()));
    paused.clear();
  }

  /** Runs one step of the first deletion. All lanes must be idle. */
  public void step(long nowNanos) {
    unfinished.removeAll(abandoned);
    abandoned.clear();
    if (!working.isEmpty()) {
      switch (working.element().step()) {
        case IN_PROGRESS -> {}
        case UNREAD -> working.add(working.remove());
        case PASS_ENDED -> paused.add(new Paused(working.remove(), nowNanos));
        case FAILED -> working.remove();
        case DONE -> unfinished.remove(working.remove());
      }
    }
  }

  /** Whether a partition may have rows that are to be deleted. May be called from any thread. */
  public boolean await(SealedPartition partition) {
    return unfinished.stream().anyMatch(deletion -> deletion.awaits(partition));
  }

  public boolean areBusyWith(SealedPartition partition) {
    return working.stream().anyMatch(deletion -> deletion.isBusyWith(partition));
  }

  /** Cancels all deletions. */
  public void close() {
    working.clear();
    paused.clear();
    abandoned.addAll(unfinished);
    unfinished.forEach(Deletion::close);
  }
}
