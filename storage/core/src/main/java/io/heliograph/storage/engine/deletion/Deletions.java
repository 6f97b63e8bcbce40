package io.heliograph.storage.engine.deletion;

import io.heliograph.storage.partition.SealedPartition;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * A store's pending deletions. Confined to the consumer thread, but for {@link #await}.
 *
 * <p>One works at a time: two would write the same partition anew. One that can't go on lets the
 * later ones pass, so a partition may lack the rows of a later deletion and still have the rows of
 * an earlier one. No other server need have such a partition, and its number of rows does not tell
 * what is in it: it is neither uploaded nor evicted as long as a deletion waits for it.
 */
public final class Deletions {

  /** After which objects that could not be read are asked for again. */
  static final Duration RETRY_PAUSE = Duration.ofSeconds(30);

  private record Paused(Deletion deletion, long sinceNanos) {}

  /** All that are not done, including failed and abandoned ones. */
  private final List<Deletion> unfinished = new CopyOnWriteArrayList<>();

  private final Queue<Deletion> working = new ArrayDeque<>();
  private final Queue<Paused> paused = new ArrayDeque<>();

  /** They count until they have begun again, which is before the next step. */
  private final List<Deletion> givenUp = new ArrayList<>();

  public void add(Deletion deletion) {
    unfinished.add(deletion);
    working.add(deletion);
  }

  /** Whether a deletion may be reading or editing a partition now. */
  public boolean isWorking() {
    return !working.isEmpty();
  }

  /** Whether there is a step to be made now. */
  public boolean hasWork(long nowNanos) {
    while (!paused.isEmpty() && nowNanos - paused.element().sinceNanos() >= RETRY_PAUSE.toNanos()) {
      working.add(paused.remove().deletion());
    }
    return !working.isEmpty();
  }

  /** Ends all pauses: a stub has got another object. */
  public void retry() {
    paused.forEach(pause -> working.add(pause.deletion()));
    paused.clear();
  }

  /** Makes a step of the first one. All lanes are idle. */
  public void step(long nowNanos) {
    unfinished.removeAll(givenUp);
    givenUp.clear();
    if (!working.isEmpty()) {
      switch (working.element().step()) {
        case UNDER_WAY -> {}
        case UNREAD -> working.add(working.remove());
        case PASS_ENDED -> paused.add(new Paused(working.remove(), nowNanos));
        case FAILED -> working.remove();
        case DONE -> unfinished.remove(working.remove());
      }
    }
  }

  /** Whether a partition may have rows that are to be deleted. Any thread. */
  public boolean await(SealedPartition partition) {
    return unfinished.stream().anyMatch(deletion -> deletion.awaits(partition));
  }

  public boolean areBusyWith(SealedPartition partition) {
    return working.stream().anyMatch(deletion -> deletion.isBusyWith(partition));
  }

  /** Gives all up. */
  public void close() {
    working.clear();
    paused.clear();
    givenUp.addAll(unfinished);
    unfinished.forEach(Deletion::close);
  }
}
