package io.heliograph.metricstore.manifest;

import static java.nio.charset.StandardCharsets.US_ASCII;

import com.google.common.collect.ImmutableSortedMap;
import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/**
 * The server-wide series limit as set through the log, and the tenants' reservations. It depends
 * only on the log and is committed with the log position. Immutable.
 *
 * @param servers the last announcement of each server, by its ID
 * @param reserved each tenant's series count when the last generations ended
 * @param reservedUnixNanos the log's time when they ended
 * @param allowance this shard's part of each tenant's limit
 */
public record SeriesBudget(
    Map<Long, Announced> servers,
    Map<String, Integer> reserved,
    long reservedUnixNanos,
    SeriesAllowance allowance) {

  /** The budget of a log without announcements. */
  public static final SeriesBudget NONE =
      new SeriesBudget(Map.of(), Map.of(), 0, SeriesAllowance.WHOLE);

  /** The ID of a server that does not share its log. Its announcement replaces all others. */
  public static final long SINGLE_SERVER = 0;

  /** Servers that share a log repeat their announcement at this interval. */
  public static final Duration ANNOUNCEMENT_INTERVAL = Duration.ofMinutes(1);

  private static final long ANNOUNCEMENT_LIFE_NANOS = 5 * ANNOUNCEMENT_INTERVAL.toNanos();

  /** Time for exporters to send their series again after generations have ended. */
  private static final long RESERVATION_LIFE_NANOS = Duration.ofMinutes(10).toNanos();

  /**
   * A server's capacity, and the log's time when it was announced.
   *
   * @param isExtended see {@link SeriesBudget#isExtended}
   */
  public record Announced(SeriesCapacity capacity, long unixNanos, boolean isExtended) {}

  public SeriesBudget {
    servers = ImmutableSortedMap.copyOf(servers);
    reserved = ImmutableSortedMap.copyOf(reserved);
  }

  /** The budget after an announcement, which also removes the expired ones. */
  public SeriesBudget announce(long server, Announced announced) {
    long unixNanos = announced.unixNanos;
    Map<Long, Announced> next = new HashMap<>(server == SINGLE_SERVER ? Map.of() : servers);
    next.values().removeIf(old -> Math.abs(unixNanos - old.unixNanos) > ANNOUNCEMENT_LIFE_NANOS);
    next.put(server, announced);
    // A server that has left its cluster receives no more allowances.
    return new SeriesBudget(
        next,
        reserved,
        reservedUnixNanos,
        server == SINGLE_SERVER ? SeriesAllowance.WHOLE : allowance);
  }

  public SeriesBudget with(SeriesAllowance next) {
    return new SeriesBudget(servers, reserved, reservedUnixNanos, next);
  }

  /** The budget after generations have ended with the given series counts per tenant. */
  public SeriesBudget reserve(Map<String, Integer> series, long unixNanos) {
    return servers.isEmpty() ? this : new SeriesBudget(servers, series, unixNanos, allowance);
  }

  /** The reservations that have not expired at a time of the log. */
  public Map<String, Integer> reservedAt(long unixNanos) {
    return Math.abs(unixNanos - reservedUnixNanos) < RESERVATION_LIFE_NANOS ? reserved : Map.of();
  }

  /**
   * Whether all announcements ask for the extended rules: automatic series limits, late metadata
   * that joins its series, and locations in span metrics. Other frames get the basic rules, so that
   * a replay keeps the series that the log's writer kept.
   */
  public boolean isExtended() {
    return !servers.isEmpty() && servers.values().stream().allMatch(Announced::isExtended);
  }

  /** The smallest announced capacity. */
  public SeriesCapacity announced() {
    return servers.values().stream()
        .map(Announced::capacity)
        .reduce(SeriesCapacity.UNLIMITED, SeriesCapacity::min);
  }

  /**
   * The capacity that a server applies: the announced one, capped at twice the server's own. The
   * cap matters for frames that were written without a limit or for a much larger heap, whose full
   * replay would run out of memory at every start.
   */
  public SeriesCapacity appliedBy(SeriesCapacity own) {
    return announced().min(own.withLimit(own.ceiling()));
  }

  void encode(ByteOutput out) {
    out.varint(servers.size());
    servers.forEach((server, announced) -> {
      out.u64(server);
      out.varint(announced.capacity.limit());
      out.varint(announced.capacity.ofHeap());
      out.u64(announced.unixNanos);
      out.u8(announced.isExtended ? 1 : 0);
    });
    out.varint(reserved.size());
    reserved.forEach((tenant, series) -> {
      out.byteString(tenant.getBytes(US_ASCII));
      out.varint(series);
    });
    out.u64(reservedUnixNanos);
    allowance.encode(out);
  }

  static SeriesBudget decode(ByteInput in) {
    Map<Long, Announced> servers = new HashMap<>();
    for (int i = in.count(); i > 0; i--) {
      long server = in.u64();
      SeriesCapacity capacity = new SeriesCapacity(in.size(), in.size());
      servers.put(server, new Announced(capacity, in.u64(), in.u8() != 0));
    }
    Map<String, Integer> reserved = new HashMap<>();
    for (int i = in.count(); i > 0; i--) {
      reserved.put(new String(in.byteString(), US_ASCII), in.size());
    }
    return new SeriesBudget(servers, reserved, in.u64(), SeriesAllowance.decode(in));
  }
}
