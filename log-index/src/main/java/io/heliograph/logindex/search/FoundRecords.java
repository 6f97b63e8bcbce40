package io.heliograph.logindex.search;

import io.heliograph.logindex.result.ResultStatistics;
import java.util.List;

/**
 * Records that were looked up by key or by neighbourhood.
 *
 * @param statistics completeness and cost
 */
public record FoundRecords(List<FoundRecord> records, ResultStatistics statistics) {
  public FoundRecords {
    records = List.copyOf(records);
  }
}
