package io.heliograph.logql.metric;

import io.heliograph.logql.pipeline.LineScan;
import io.heliograph.logql.pipeline.LogSource;
import io.heliograph.logql.pipeline.OrderedLines;
import io.heliograph.logql.pipeline.PipelineExecution;
import io.heliograph.storage.estimate.SampledRows;
import java.util.List;

/** The stores that a metric query reads. Confined to the query's thread. */
public interface MetricSource extends OrderedLines {

  /** Runs a scan on each store. The order of the results must not depend on timing. */
  List<ScanResult> aggregate(RangeScan scan);

  /** The samples of all scans so far. */
  default SampledRows sample() {
    return SampledRows.NONE;
  }

  /** The lines of one store. */
  static MetricSource of(LogSource source, PipelineExecution execution) {
    return new MetricSource() {
      @Override
      public void read(LineScan scan, LogSource.Sink sink) {
        scan.read(source, execution, sink);
      }

      @Override
      public List<ScanResult> aggregate(RangeScan scan) {
        return List.of(scan.run(source, execution));
      }
    };
  }
}
