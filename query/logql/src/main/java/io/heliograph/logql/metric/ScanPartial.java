package io.heliograph.logql.metric;

import io.heliograph.logql.page.LineAccumulator;
import io.heliograph.logql.page.LinePage;
import io.heliograph.storage.page.RowSet;
import java.util.List;
import java.util.Map;

/**
 * One worker's partial results of all pipelines that share a scan.
 *
 * @param pipelines the partial results, in the same order for all workers
 */
record ScanPartial(List<PipelinePartial> pipelines) implements LineAccumulator<ScanPartial> {

  @Override
  public int add(LinePage page, RowSet rows) {
    int maxRows = 0;
    for (PipelinePartial pipeline : pipelines) {
      maxRows = Math.max(maxRows, pipeline.add(page, rows));
    }
    return maxRows;
  }

  @Override
  public boolean acceptsCounts(String streamLabel, long minUnixNanos, long maxUnixNanos) {
    return pipelines.stream()
        .allMatch(pipeline -> pipeline.acceptsCounts(streamLabel, minUnixNanos, maxUnixNanos));
  }

  @Override
  public void addCounts(String streamLabel, Map<String, Long> lines, long unixNanos) {
    pipelines.forEach(pipeline -> pipeline.addCounts(streamLabel, lines, unixNanos));
  }

  @Override
  public void merge(ScanPartial other) {
    for (int i = 0; i < pipelines.size(); i++) {
      pipelines.get(i).merge(other.pipelines.get(i));
    }
  }
}
