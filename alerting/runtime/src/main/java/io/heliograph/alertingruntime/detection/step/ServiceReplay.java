package io.heliograph.alertingruntime.detection.step;

import io.heliograph.detection.Step;
import io.heliograph.storage.attribute.Level;
import io.heliograph.storage.budget.MemoryBudget;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.filter.Field;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.filter.Value;
import java.util.Collection;
import java.util.function.Consumer;

/**
 * Replays the stored steps of one service, a slice at a time. Steps in which only other services
 * had calls are included if any service reports a version. Confined to one thread.
 */
public final class ServiceReplay {

  private final StoredSteps steps;
  private final MemoryBudget memory;
  private final Filter filter;
  private final EntryOperations entries;
  private final StepSlice slice = new StepSlice();
  private long nextUnixSeconds;

  private ServiceReplay(
      StoredSteps steps,
      MemoryBudget memory,
      Filter filter,
      EntryOperations entries,
      long fromUnixSeconds) {
    this.steps = steps;
    this.memory = memory;
    this.filter = filter;
    this.entries = entries;
    this.nextUnixSeconds = fromUnixSeconds;
  }

  public static ServiceReplay of(
      StoredSteps steps, MemoryBudget memory, String service, long fromUnixSeconds) {
    Filter filter =
        Filter.or(
            Filter.equal(Field.attribute(Level.ITEM, "service"), Value.of(service)),
            Filter.exists(Field.attribute(Level.ITEM, "service_version")));
    return new ServiceReplay(steps, memory, filter, new EntryOperations(), fromUnixSeconds);
  }

  /** Creates a replay of steps that this one has read, reusing its known entry operations. */
  public ServiceReplay again(long fromUnixSeconds) {
    return new ServiceReplay(steps, memory, filter, entries, fromUnixSeconds);
  }

  /**
   * Passes the next slice of steps to the consumer.
   *
   * @return whether there are more before the end
   */
  public boolean advance(long endUnixSeconds, Consumer<Step> consumer) {
    if (nextUnixSeconds >= endUnixSeconds) {
      return false;
    }
    long end = Math.min(endUnixSeconds, nextUnixSeconds + slice.seconds());
    Collection<SeenStep> read;
    try (SearchBudget budget = SearchBudget.unlimited(memory, System::nanoTime)) {
      read = steps.read(nextUnixSeconds, end, filter, budget);
    }
    read.forEach(seen -> consumer.accept(entries.step(seen)));
    slice.took(steps.points(), end - nextUnixSeconds);
    nextUnixSeconds = end;
    return end < endUnixSeconds;
  }
}
