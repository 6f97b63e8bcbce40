package io.heliograph.cluster;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The state after the heartbeats below an offset: the content of the file {@code cluster/roster}.
 * Immutable.
 *
 * @param epochs the most recent epochs, ascending
 * @param servers each server's last heartbeat, by name
 */
record HeartbeatHistory(
    LeaseState lease, List<Long> epochs, Map<String, ReceivedHeartbeat> servers) {

  static final HeartbeatHistory EMPTY =
      new HeartbeatHistory(LeaseState.NEVER_HELD, List.of(), Map.of());

  /**
   * Covers over a day of the fastest leader changes. A store never lags beyond the log's retention.
   */
  private static final int EPOCHS_MAX = 10_000;

  private static final long MEMBER_EXPIRY_NANOS = Duration.ofDays(1).toNanos();

  record ReceivedHeartbeat(Heartbeat beat, long unixNanos) {}

  /**
   * @param hasRecentHeartbeat whether a server is known to be running; it is then kept regardless
   *     of clocks
   */
  HeartbeatHistory after(
      Heartbeat beat, long offset, long unixNanos, Predicate<String> hasRecentHeartbeat) {
    LeaseState next = lease.after(beat, offset, unixNanos);
    Map<String, ReceivedHeartbeat> latest = new TreeMap<>(servers);
    latest.put(beat.report().identity().name(), new ReceivedHeartbeat(beat, unixNanos));
    latest
        .entrySet()
        .removeIf(last ->
            last.getValue().unixNanos() < unixNanos - MEMBER_EXPIRY_NANOS
                && !hasRecentHeartbeat.test(last.getKey()));
    return new HeartbeatHistory(
        next, next.epoch() == lease.epoch() ? epochs : with(next.epoch()), latest);
  }

  private List<Long> with(long epoch) {
    int dropped = Math.max(0, epochs.size() + 1 - EPOCHS_MAX);
    return Stream.concat(epochs.stream().skip(dropped), Stream.of(epoch)).toList();
  }

  /** Whether no later epoch than {@code epoch} had begun at {@code offset}. */
  boolean wasCurrent(long epoch, long offset) {
    int found = Collections.binarySearch(epochs, epoch);
    int next = found >= 0 ? found + 1 : -found - 1;
    return next == epochs.size() || epochs.get(next) > offset;
  }

  void encode(ByteOutput out) {
    out.varint(lease.epoch());
    out.string(lease.holder());
    out.u64(lease.sinceUnixNanos());
    out.u64(lease.changedOffset());
    out.list(epochs, out::varint);
    out.varint(servers.size());
    for (ReceivedHeartbeat latest : servers.values()) {
      latest.beat().encode(out);
      out.u64(latest.unixNanos());
    }
  }

  static HeartbeatHistory decode(ByteInput in) {
    LeaseState lease = new LeaseState(in.varint(), in.string(), in.u64(), in.u64());
    List<Long> epochs = in.list(in::varint);
    Map<String, ReceivedHeartbeat> servers = new TreeMap<>();
    for (int remaining = in.count(); remaining > 0; remaining--) {
      ReceivedHeartbeat latest = new ReceivedHeartbeat(Heartbeat.decode(in), in.u64());
      servers.put(latest.beat().report().identity().name(), latest);
    }
    return new HeartbeatHistory(lease, epochs, servers);
  }
}
