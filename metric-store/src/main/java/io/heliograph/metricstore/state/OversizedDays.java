package io.heliograph.metricstore.state;

import io.heliograph.metricstore.manifest.TenantDay;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The days of a tenant whose blocks stay unmerged because the merge would not fit the heap. This is
 * a cache: after a restart, compaction finds them again. Thread-safe.
 */
final class OversizedDays {

  private static final Logger LOG = LoggerFactory.getLogger(OversizedDays.class);

  /** Block files whose merge did not fit into a heap sized for the given number of series. */
  private record Rejection(List<Long> files, int seriesOfHeap) {}

  private final Map<TenantDay, Rejection> rejections = new ConcurrentHashMap<>();

  /** Whether the day's blocks can be merged. Reads their indexes, unless the result is known. */
  boolean fits(DayBlocks day, int seriesOfHeap) {
    if (isKnown(day, seriesOfHeap)) {
      return false;
    }
    if (DayMergeCost.fits(day.blocks(), seriesOfHeap)) {
      rejections.remove(day.day());
      return true;
    }
    rejections.put(day.day(), new Rejection(files(day), seriesOfHeap));
    LOG.atInfo()
        .addKeyValue("tenant", day.day().tenant())
        .addKeyValue("day", Instant.ofEpochSecond(0, day.day().beginUnixNanos()))
        .addKeyValue("blocks", day.blocks().size())
        .log("metric blocks stay unmerged: their series need a larger heap; no data is lost");
    return false;
  }

  /** Whether exactly these blocks were found too large for a heap of this size. */
  boolean isKnown(DayBlocks day, int seriesOfHeap) {
    return new Rejection(files(day), seriesOfHeap).equals(rejections.get(day.day()));
  }

  /** Whether exactly these blocks were found too large when compaction last tried them. */
  boolean contains(DayBlocks day) {
    Rejection known = rejections.get(day.day());
    return known != null && known.files.equals(files(day));
  }

  private static List<Long> files(DayBlocks day) {
    return day.blocks().stream().map(block -> block.entry().file()).toList();
  }
}
