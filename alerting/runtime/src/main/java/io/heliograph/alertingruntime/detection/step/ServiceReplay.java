package io.heliograph.alertingruntime.detection.step;

import io.heliograph.base.process.MemoryBudget;
import io.heliograph.detection.Step;
import io.heliograph.storage.attribute.Level;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.filter.Field;
import io.heliograph.storage.filter.Filter;
import java.util.Collection;
import java.util.function.Consumer;

/** Replays the stored steps of one service, a slice at a time. Confined to one thread. */
public final class ServiceReplay {

  private final StoredSteps steps;
  private final MemoryBudget memory;
  private final String service;
  private final EntryOperations entries;
  private final StepSlice slice = new StepSlice();
  private long nextUnixSeconds;

  private ServiceReplay(
      StoredSteps steps,
      MemoryBudget memory,
      String service,
      EntryOperations entries,
      long fromUnixSeconds) {
    this.steps = steps;
    this.memory = memory;
    this.service = service;
    this.entries = entries;
    this.nextUnixSeconds = fromUnixSeconds;
  }

  public static ServiceReplay of(
      StoredSteps steps, MemoryBudget memory, String service, long fromUnixSeconds) {
    return new ServiceReplay(steps, memory, service, new EntryOperations(), fromUnixSeconds);
  }

  /** Creates a replay of steps that this one has read, reusing its known entry operations. */
  public ServiceReplay again(long fromUnixSeconds) {
    return new ServiceReplay(steps, memory, service, entries, fromUnixSeconds);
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
    Filter labelled =
        Filter.or(
            labelIsService(Level.ITEM, "service"),
            labelIsService(Level.ITEM, "client"),
            labelIsService(Level.ITEM, "server"));
    Collection<SeenStep> read;
    try (SearchBudget budget = SearchBudget.unlimited(memory, System::nanoTime)) {

      read =
          steps.read(
              nextUnixSeconds,
              end,
              labelled,
              labelIsService(Level.RESOURCE, "service.name"),
              budget);
    }
    read.forEach(seen -> consumer.accept(onlyThisService(entries.step(seen))));
    slice.recordRead(steps.points(), end - nextUnixSeconds);
    nextUnixSeconds = end;
    return end < endUnixSeconds;
  }

  private Filter labelIsService(Level level, String label) {
    return StoredSteps.mayBe(Field.attribute(level, label), service);
  }

  /** Removes the counts of the service's callers and callees. */
  private Step onlyThisService(Step step) {
    return step.with(
        step.counts().stream().filter(one -> one.operation().service().equals(service)).toList(),
        step.usages());
  }
}
