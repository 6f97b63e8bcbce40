package io.heliograph.storage.estimate;

import io.heliograph.base.warning.Warning;
import io.heliograph.storage.budget.Truncation;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The result of one read of an {@link Estimation}.
 *
 * @param truncation present if a limit stopped the read
 * @param sample {@link SampledRows#NONE} if it did not read the stored sample
 */
public record Read<T>(
    T value, List<Warning> warnings, Optional<Truncation> truncation, SampledRows sample) {

  public Read(T value, List<Warning> warnings, Optional<Truncation> truncation) {
    this(value, warnings, truncation, SampledRows.NONE);
  }

  public Read(T value, List<Warning> warnings, SampledRows sample) {
    this(value, warnings, Truncation.of(warnings), sample);
  }

  Read<T> with(Warning warning) {
    return new Read<>(value, Stream.concat(warnings.stream(), Stream.of(warning)).toList(), sample);
  }

  /** False also for the sample of a small tenant, which has all rows. */
  public boolean isEstimate() {
    return sample.sampledRows() < sample.representedRows();
  }
}
