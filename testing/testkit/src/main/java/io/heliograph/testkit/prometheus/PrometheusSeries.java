package io.heliograph.testkit.prometheus;

import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A series as a sender of remote write has it.
 *
 * @param labels with {@code __name__}
 */
public record PrometheusSeries(
    SortedMap<String, String> labels,
    Metadata metadata,
    List<Sample> samples,
    List<HistogramSample> histograms,
    List<Exemplar> exemplars) {

  /**
   * The sender's metadata of the metric.
   *
   * @param type its number: 0 unknown, 1 counter, 2 gauge, 3 histogram, 4 gauge histogram, 5
   *     summary, 6 info, 7 state set
   */
  public record Metadata(int type, String help, String unit) {

    public static final Metadata NONE = new Metadata(0, "", "");
  }

  /**
   * A number.
   *
   * @param startUnixMillis 0 if it is not known; 1.0 does not send it
   * @param valueBits of a double
   */
  public record Sample(long unixMillis, long startUnixMillis, long valueBits) {}

  public record Exemplar(SortedMap<String, String> labels, long unixMillis, double value) {}

  /** A series of a metric without metadata. */
  public static PrometheusSeries of(Map<String, String> labels, Sample... samples) {
    return new PrometheusSeries(
        new TreeMap<>(labels), Metadata.NONE, List.of(samples), List.of(), List.of());
  }

  public PrometheusSeries described(int type, String help, String unit) {
    return new PrometheusSeries(
        labels, new Metadata(type, help, unit), samples, histograms, exemplars);
  }

  public PrometheusSeries with(HistogramSample... added) {
    return new PrometheusSeries(labels, metadata, samples, List.of(added), exemplars);
  }

  public PrometheusSeries with(Exemplar... added) {
    return new PrometheusSeries(labels, metadata, samples, histograms, List.of(added));
  }
}
