package io.heliograph.alerting.evaluation;

import java.util.List;
import java.util.Optional;

/** The port that the results of rules leave through. Thread-safe. */
public interface ResultWriter {

  /** Why a sample can never be kept; empty if it can. */
  Optional<String> defect(RuleSample sample);

  /**
   * Writes samples without a {@link #defect}, and returns when they are durable.
   *
   * @return why they are not; empty if they are
   */
  Optional<String> write(List<RuleSample> samples);
}
