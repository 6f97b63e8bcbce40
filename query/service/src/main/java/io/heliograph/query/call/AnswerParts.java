package io.heliograph.query.call;

import static java.util.Objects.requireNonNull;

import com.google.common.base.Throwables;
import com.google.common.util.concurrent.Uninterruptibles;
import io.heliograph.api.v1.QueryStatistics;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.budget.SearchBudgetExceededException;
import io.heliograph.storage.file.CapacityExceededException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;
import java.util.function.Supplier;

/**
 * Parts of an answer that are found side by side, all within the budget of their call. One whose
 * time, bytes or memory run out does not keep the others from the answer, which names it. Confined
 * to the call's thread; none of the parts goes on after {@link #close}.
 */
public final class AnswerParts implements AutoCloseable {

  /**
   * The result of a part.
   *
   * @param isComplete whether it searched all data that it should have
   * @param warnings for people, one sentence each
   */
  public record Found<T>(T value, boolean isComplete, List<String> warnings) {

    public Found {
      warnings = List.copyOf(warnings);
    }

    /** A part that is whole if there is nothing to warn of. */
    public static <T> Found<T> of(T value, List<String> warnings) {
      return new Found<>(value, warnings.isEmpty(), warnings);
    }
  }

  private final Executor threads;
  private final List<Part<?>> parts = new ArrayList<>();

  /**
   * @param threads for the parts; one that has not begun when it is needed runs on the call's
   */
  public AnswerParts(Executor threads) {
    this.threads = threads;
  }

  /**
   * Begins to look for a part.
   *
   * @param name for people, such as "log records"
   * @param otherwise what the part is if there is not time or memory enough to find anything
   */
  public <T> Part<T> begin(String name, T otherwise, Supplier<Found<T>> search) {
    Part<T> part = new Part<>(name, otherwise, new FutureTask<>(search::get));
    parts.add(part);
    threads.execute(part.search);
    return part;
  }

  /** Adds what was found already, for the sake of its warnings. */
  public void add(String name, boolean isComplete, List<String> warnings) {
    FutureTask<Found<String>> done =
        new FutureTask<>(() -> new Found<>(name, isComplete, warnings));
    done.run();
    parts.add(new Part<>(name, name, done));
  }

  /** The cost of the answer, and the warnings of its parts. Waits for all of them. */
  public QueryStatistics statistics(SearchBudget budget) {
    boolean isComplete = true;
    List<String> warnings = new ArrayList<>();
    for (Part<?> part : parts) {
      Found<?> found = part.found();
      isComplete &= found.isComplete();
      found.warnings().forEach(warning -> warnings.add(part.name + ": " + warning));
    }
    return Answers.statistics(warnings.stream().distinct().toList(), budget.statistics())
        .toBuilder()
        .setComplete(isComplete)
        .build();
  }

  /** Waits for all parts; their failures are ignored now. */
  @Override
  public void close() {
    for (Part<?> part : parts) {
      try {
        var _ = Uninterruptibles.getUninterruptibly(part.search);
      } catch (ExecutionException e) {
        // The caller that asked for the part was told.
      }
    }
  }

  /** A part that is being looked for, or was found. */
  public static final class Part<T> {

    private final String name;
    private final T otherwise;
    private final FutureTask<Found<T>> search;

    private Part(String name, T otherwise, FutureTask<Found<T>> search) {
      this.name = name;
      this.otherwise = otherwise;
      this.search = search;
    }

    /** Waits for the part; throws what went wrong in it, but for want of time or memory. */
    public T value() {
      return found().value();
    }

    private Found<T> found() {
      search.run();
      try {
        return Uninterruptibles.getUninterruptibly(search);
      } catch (ExecutionException e) {
        Throwable cause = requireNonNull(e.getCause(), "cause");
        if (cause instanceof SearchBudgetExceededException
            || cause instanceof CapacityExceededException) {
          return new Found<>(otherwise, false, List.of(String.valueOf(cause.getMessage())));
        }
        Throwables.throwIfUnchecked(cause);
        throw new IllegalStateException(cause);
      }
    }
  }
}
