package io.heliograph.alertingruntime.detection.step;

import io.heliograph.detection.Operation;
import io.heliograph.detection.Step;
import java.util.Comparator;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The values of the span metrics in one step. The order of all collections is independent of the
 * store, because the same steps must always give the same scores. Confined to one thread.
 */
public final class SeenStep {

  private static final Comparator<Step.Call> CALLS =
      Comparator.comparing(Step.Call::caller).thenComparing(Step.Call::callee);

  private static final Comparator<Step.Deploy> VERSIONS =
      Comparator.comparing(Step.Deploy::service).thenComparing(Step.Deploy::version);

  private final long unixSeconds;
  private final SortedMap<Operation, Sums> operations = new TreeMap<>();
  private final SortedSet<Step.Call> calls = new TreeSet<>(CALLS);
  private final SortedSet<Step.Deploy> versions = new TreeSet<>(VERSIONS);
  private boolean isIncomplete;

  /** Sums over the spans of an operation. */
  public static final class Sums {
    private long spans;
    private long errors;
    private double logMillis;

    public Step.Counts counts(Operation operation) {
      return new Step.Counts(operation, spans, errors, logMillis);
    }
  }

  SeenStep(long unixSeconds) {
    this.unixSeconds = unixSeconds;
  }

  void add(SeriesMeaning meaning, double value) {
    switch (meaning) {
      case SeriesMeaning.Calls(Operation operation, boolean areErrors) -> {
        Sums sums = sums(operation);
        sums.spans += Math.round(value);
        sums.errors += areErrors ? Math.round(value) : 0;
      }
      case SeriesMeaning.LogDurations(Operation operation) -> sums(operation).logMillis += value;
      case SeriesMeaning.Version(String service, String version) ->
          versions.add(new Step.Deploy(service, version));
      case SeriesMeaning.Edge(String caller, String callee) ->
          calls.add(new Step.Call(caller, callee));
      case SeriesMeaning.Nothing nothing -> {}
    }
  }

  private Sums sums(Operation operation) {
    return operations.computeIfAbsent(operation, name -> new Sums());
  }

  void markIncomplete() {
    isIncomplete = true;
  }

  /** Whether the store may have lost data of this step. */
  public boolean isIncomplete() {
    return isIncomplete;
  }

  public long unixSeconds() {
    return unixSeconds;
  }

  public SortedMap<Operation, Sums> operations() {
    return operations;
  }

  SortedSet<Step.Call> calls() {
    return calls;
  }

  /** The versions that were running. */
  SortedSet<Step.Deploy> versions() {
    return versions;
  }
}
