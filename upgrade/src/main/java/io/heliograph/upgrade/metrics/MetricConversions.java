package io.heliograph.upgrade.metrics;

import io.heliograph.upgrade.Conversion;
import io.heliograph.upgrade.FileConversion;
import io.heliograph.upgrade.traces.OldServiceRollups;
import io.heliograph.upgrade.traces.ServiceRollupFiles;
import java.util.List;

/** The conversions of metrics, and of the service rollups that are derived from spans. */
public final class MetricConversions {

  /** For files that may be in the object store. */
  public static final List<FileConversion> FILES =
      List.of(new UnpagedBlocks(), new OldServiceRollups());

  /** For a data directory, in the order in which they run. */
  public static final List<Conversion> ALL = List.of(new ServiceRollupFiles(), new MetricFiles());

  private MetricConversions() {}
}
