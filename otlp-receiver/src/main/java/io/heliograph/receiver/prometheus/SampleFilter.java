package io.heliograph.receiver.prometheus;

import io.heliograph.receiver.ha.SampleKind;
import io.heliograph.receiver.ingest.RetryLaterException;
import io.heliograph.receiver.translation.LabelSet;

/** Selects the samples of a message that are stored. Confined to one thread. */
interface SampleFilter {

  /** Whether {@link #begin} must get the next series, which is slower. */
  boolean needsLabels();

  /** Starts a series. May remove labels. */
  void begin(LabelSet series) throws RetryLaterException;

  /** Whether a sample, histogram or exemplar of that series is stored. */
  boolean keeps(SampleTime time, SampleKind kind);
}
