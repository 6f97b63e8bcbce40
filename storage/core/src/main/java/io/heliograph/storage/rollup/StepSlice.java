package io.heliograph.storage.rollup;

import java.util.List;
import java.util.Optional;

/** Tables of a slice, in memory, and the step of a query that contains the slice. Immutable. */
public record StepSlice(int step, List<SliceTable> tables) {

  /** Loads some tables of a slice; empty if the slice does not lie within one step. */
  public static Optional<StepSlice> of(TimeSlice slice, TimeSteps steps, List<SliceTable> tables) {
    int step = steps.of(slice.firstUnixNanos());
    return step == TimeSteps.NONE || step != steps.of(slice.lastUnixNanos())
        ? Optional.empty()
        : Optional.of(new StepSlice(step, tables.stream().map(SliceTable::load).toList()));
  }

  public long sizeBytes() {
    return tables.stream().mapToLong(SliceTable::sizeBytes).sum();
  }
}
