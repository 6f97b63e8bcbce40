package io.heliograph.upgrade.metrics;

import io.heliograph.upgrade.Conversion;
import io.heliograph.upgrade.FileConversion;
import java.util.List;

/** The conversions of metrics, and of the service rollups that are derived from spans. */
public final class MetricConversions {

  /** For files that may be in the object store. */
  public static final List<FileConversion> FILES = List.of();

  /** For a data directory, in the order in which they run. */
  public static final List<Conversion> ALL = List.of();

  private MetricConversions() {}
}
