package io.heliograph.receiver.ha;

/**
 * A sample, histogram or exemplar of a request, without its value.
 *
 * @param unixMillis its timestamp
 * @param scrapeMillis the same, but at most its arrival, because an exporter can set any timestamp
 * @param bucket that of its target in {@link ScrapeTimes}
 */
record ReplicaSample(
    SeriesOwner series,
    long unixMillis,
    long scrapeMillis,
    byte bucket,
    boolean isExemplar,
    boolean isStaleMarker) {

  /** Estimated memory per instance, with its reference. */
  static final int BYTES = 36;
}
