package io.heliograph.metricstore.manifest;

import com.google.common.collect.ImmutableSortedMap;
import io.heliograph.ingestlog.FollowedLog;
import io.heliograph.storage.encoding.ByteInput;
import io.heliograph.storage.encoding.ByteOutput;
import io.heliograph.storage.page.Bytes;
import java.util.Map;
import java.util.TreeMap;

/**
 * How far the store has taken the log, and what it knows from there. Immutable.
 *
 * @param positions per log partition the offset of the first frame that was not taken
 * @param tenants by name the log's time at the begin of the window of their last frame
 * @param log what was noted of it; nobody changes it any more
 * @param spans the steps in which spans are still counted, see {@link
 *     io.heliograph.metricstore.span.SpanSteps#encode}
 * @param series the server-wide series limit
 */
public record LogState(
    Map<Integer, Long> positions,
    Map<String, Long> tenants,
    FollowedLog log,
    Bytes spans,
    SeriesBudget series) {

  public static final LogState EMPTY =
      new LogState(Map.of(), Map.of(), new FollowedLog(), Bytes.EMPTY);

  public LogState {
    positions = ImmutableSortedMap.copyOf(positions);
    tenants = ImmutableSortedMap.copyOf(tenants);
  }

  /** The state of a log without a server-wide series limit. */
  public LogState(
      Map<Integer, Long> positions, Map<String, Long> tenants, FollowedLog log, Bytes spans) {
    this(positions, tenants, log, spans, SeriesBudget.NONE);
  }

  /** A copy of a log state that others go on changing. */
  public static FollowedLog copy(FollowedLog log) {
    ByteOutput bytes = new ByteOutput(64);
    log.encode(bytes);
    return FollowedLog.decode(new ByteInput(bytes.toByteArray()));
  }

  /** The same state when one more frame was taken, of which only its position is to be kept. */
  public LogState behind(int partition, long offset) {
    Map<Integer, Long> next = new TreeMap<>(positions);
    next.merge(partition, offset + 1, Math::max);
    return new LogState(next, tenants, log, spans, series);
  }

  /** The time that has passed in all partitions; 0 before the first frame. */
  public long unixNanos() {
    return positions.keySet().stream().mapToLong(log::unixNanos).min().orElse(0);
  }
}
