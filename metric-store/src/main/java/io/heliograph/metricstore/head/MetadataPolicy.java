package io.heliograph.metricstore.head;

/** The treatment of a Prometheus sample whose series exists with other metadata. */
public enum MetadataPolicy {
  /** It starts a second series. */
  SEPARATE,
  /**
   * It joins the series, which keeps its metadata. If both have metadata, it starts a second series
   * instead, because it could otherwise make a deleted description visible again.
   */
  JOIN,
  /** It joins the series, which takes the sample's metadata if it had none. */
  JOIN_AND_DESCRIBE
}
