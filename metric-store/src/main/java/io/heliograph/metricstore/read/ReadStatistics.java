package io.heliograph.metricstore.read;

import io.heliograph.base.warning.Warning;
import java.util.List;

/**
 * The cost of a read, and whether its result is complete.
 *
 * @param complete false if some data that should have been read was not
 * @param warnings the missing data, one sentence each
 * @param blocksSearched blocks whose time range overlaps
 * @param pointsRead points decoded
 * @param pagesRead pages read from block files
 * @param bytesRead bytes read from block files
 * @param nanos elapsed time
 */
public record ReadStatistics(
    boolean complete,
    List<Warning> warnings,
    int blocksSearched,
    long pointsRead,
    long pagesRead,
    long bytesRead,
    long nanos) {

  public ReadStatistics {
    warnings = List.copyOf(warnings);
  }

  /** The statistics of reads that ran in parallel on several shards. */
  public static ReadStatistics merge(List<ReadStatistics> shards) {
    return new ReadStatistics(
        shards.stream().allMatch(ReadStatistics::complete),
        shards.stream().flatMap(one -> one.warnings.stream()).distinct().toList(),
        shards.stream().mapToInt(ReadStatistics::blocksSearched).sum(),
        shards.stream().mapToLong(ReadStatistics::pointsRead).sum(),
        shards.stream().mapToLong(ReadStatistics::pagesRead).sum(),
        shards.stream().mapToLong(ReadStatistics::bytesRead).sum(),
        shards.stream().mapToLong(ReadStatistics::nanos).max().orElse(0));
  }
}
