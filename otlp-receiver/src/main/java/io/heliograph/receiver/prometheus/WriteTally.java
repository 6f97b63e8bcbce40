package io.heliograph.receiver.prometheus;

import io.heliograph.receiver.ingest.DroppedItems;
import io.heliograph.receiver.translation.Defect;
import io.heliograph.receiver.translation.DefectTally;
import io.heliograph.receiver.translation.LabelSet;

/**
 * Counts the outcomes for the samples, histograms and exemplars of a request. Used by one thread at
 * a time.
 */
final class WriteTally {

  private final DefectTally defects = new DefectTally();
  private long samples;
  private long histograms;
  private long exemplars;

  void sample() {
    samples++;
  }

  void histogram() {
    histograms++;
  }

  void exemplar() {
    exemplars++;
  }

  /** Counts the dropped items of a series. */
  void drop(long items, Defect defect, LabelSet series) {
    defects.drop(items, defect, series);
  }

  long samples() {
    return samples;
  }

  long histograms() {
    return histograms;
  }

  long exemplars() {
    return exemplars;
  }

  DroppedItems omitted() {
    return defects.omitted(samples + histograms + exemplars);
  }
}
