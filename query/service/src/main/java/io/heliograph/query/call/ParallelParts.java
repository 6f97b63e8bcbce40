package io.heliograph.query.call;

import io.heliograph.api.v1.QueryStatistics;
import io.heliograph.base.file.CapacityExceededException;
import io.heliograph.base.process.Tasks;
import io.heliograph.base.warning.Warning;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.budget.SearchBudgetExceededException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/**
 * Computes the parts of a response concurrently, within the call's budget. If a part exceeds the
 * time, byte or memory limit, the response contains the other parts and a warning that names it.
 * Confined to the call's thread; no part is still running after {@link #close}.
 */
public final class ParallelParts implements AutoCloseable {

  /**
   * The result of a part.
   *
   * @param isComplete whether all relevant data was searched
   * @param warnings the warnings for users, one sentence each
   */
  public record Found<T>(T value, boolean isComplete, List<Warning> warnings) {

    public Found {
      warnings = List.copyOf(warnings);
    }

    /** Creates a result that is complete if there are no warnings. */
    public static <T> Found<T> of(T value, List<Warning> warnings) {
      return new Found<>(value, warnings.isEmpty(), warnings);
    }
  }

  private final Executor threads;
  private final List<Part<?>> parts = new ArrayList<>();

  /**
   * @param threads the threads that run the parts; a part that has not started when needed runs on
   *     the call's thread
   */
  public ParallelParts(Executor threads) {
    this.threads = threads;
  }

  /**
   * Starts computing a part.
   *
   * @param name shown in warnings, such as "log records"
   * @param fallback the fallback value if the part runs out of time or memory
   */
  public <T> Part<T> begin(String name, T fallback, Supplier<Found<T>> search) {
    Part<T> part = new Part<>(name, fallback, new FutureTask<>(search::get));
    parts.add(part);
    threads.execute(part.search);
    return part;
  }

  /**
   * Runs two reads concurrently, and combines their results. Unlike a part, neither has a fallback:
   * any failure is rethrown, once both have ended.
   */
  public static <A, B, R> R both(
      SearchBudget budget, Supplier<A> first, Supplier<B> second, BiFunction<A, B, R> combine) {
    FutureTask<B> other = new FutureTask<>(second::get);
    budget.fork(other);
    A own;
    try {
      own = first.get();
    } finally {
      other.run();
      Tasks.awaitEnd(other);
    }
    return combine.apply(own, resultOf(other));
  }

  /** Runs a task unless it has started, and waits for its result. */
  public static <T> T resultOf(FutureTask<T> task) {
    task.run();
    return Tasks.resultOf(task);
  }

  /** Adds the warnings of a part that has already been computed. */
  public void add(String name, boolean isComplete, List<Warning> warnings) {
    FutureTask<Found<String>> done =
        new FutureTask<>(() -> new Found<>(name, isComplete, warnings));
    done.run();
    parts.add(new Part<>(name, name, done));
  }

  /** Waits for all parts, and returns the query's cost and their warnings. */
  public QueryStatistics statistics(SearchBudget budget) {
    boolean isComplete = true;
    List<Warning> warnings = new ArrayList<>();
    for (Part<?> part : parts) {
      Found<?> found = part.found();
      isComplete &= found.isComplete();
      found.warnings().forEach(warning -> warnings.add(warning.prefixed(part.name + ": ")));
    }
    return ApiConversions.statistics(warnings.stream().distinct().toList(), budget.statistics())
        .toBuilder()
        .setComplete(isComplete)
        .build();
  }

  /** Waits for all parts and ignores their failures. */
  @Override
  public void close() {
    parts.forEach(part -> Tasks.awaitEnd(part.search));
  }

  /** A running or finished part. */
  public static final class Part<T> {

    private final String name;
    private final T fallback;
    private final FutureTask<Found<T>> search;

    private Part(String name, T fallback, FutureTask<Found<T>> search) {
      this.name = name;
      this.fallback = fallback;
      this.search = search;
    }

    /** Waits for the part. Rethrows its failure, unless it ran out of time or memory. */
    public T value() {
      return found().value();
    }

    private Found<T> found() {
      try {
        return resultOf(search);
      } catch (SearchBudgetExceededException | CapacityExceededException e) {
        return new Found<>(fallback, false, List.of(Warning.of(e)));
      }
    }
  }
}
