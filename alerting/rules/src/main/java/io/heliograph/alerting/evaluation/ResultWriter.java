package io.heliograph.alerting.evaluation;

import java.util.List;
import java.util.Optional;

/** Writes the results of rules. Thread-safe. */
public interface ResultWriter {

  /** Returns the reason that a sample can never be stored, or empty if it is valid. */
  Optional<String> defect(RuleSample sample);

  /**
   * Writes samples without a {@link #defect}, and returns when they are durable.
   *
   * @return the error, or empty on success
   */
  Optional<String> write(List<RuleSample> samples);
}
