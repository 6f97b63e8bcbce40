package io.heliograph.testkit.prometheus;

import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A series as a remote write client sends it.
 *
 * @param labels the labels, including {@code __name__}
 */
public record PrometheusSeries(
    SortedMap<String, String> labels,
    Metadata metadata,
    List<Sample> samples,
    List<HistogramSample> histograms,
    List<Exemplar> exemplars) {

  /**
   * A metric's metadata.
   *
   * @param type the type's number: 0 unknown, 1 counter, 2 gauge, 3 histogram, 4 gauge histogram, 5
   *     summary, 6 info, 7 state set
   */
  public record Metadata(int type, String help, String unit) {

    public static final Metadata NONE = new Metadata(0, "", "");
  }

  /**
   * A float sample.
   *
   * @param startUnixMillis 0 if unknown; not sent in remote write 1.0
   * @param valueBits the raw bits of the double value
   */
  public record Sample(long unixMillis, long startUnixMillis, long valueBits) {}

  public record Exemplar(SortedMap<String, String> labels, long unixMillis, double value) {}

  /** Creates a series without metadata. */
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
