package io.heliograph.metricstore.manifest;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.collect.ImmutableSortedMap;
import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.base.encoding.CorruptBytesException;
import io.heliograph.base.shard.ShardMap;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.ingestlog.TimeFrames;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * One shard's part of each tenant's series limit. It arrives as the payload of a time frame, so all
 * replicas apply it to the same points. Immutable.
 *
 * @param shards the number of shards. A tenant that is not listed gets that fraction of its limit
 * @param tenants the number of series that each tenant may have in this shard
 */
public record SeriesAllowance(int shards, Map<String, Integer> tenants) {

  /** The allowance of the only shard: each tenant's whole limit. */
  public static final SeriesAllowance WHOLE = new SeriesAllowance(1, Map.of());

  private static final String FRAME_TENANT = "_allowance";

  public SeriesAllowance {
    checkArgument(shards > 0, "invalid number of shards: %s (expected: > 0)", shards);
    tenants = ImmutableSortedMap.copyOf(tenants);
  }

  /**
   * The series that a tenant may have in this shard. The limits of the server's own tenants are not
   * divided among shards.
   *
   * @param limit its configured limit
   */
  public int of(String tenant, int limit) {
    return ShardMap.isRouted(tenant)
        ? tenants.getOrDefault(tenant, Math.ceilDiv(limit, shards))
        : limit;
  }

  public IngestFrame frame(long receivedUnixNanos) {
    ByteOutput payload = new ByteOutput(256);
    encode(payload);
    return TimeFrames.frame(FRAME_TENANT, receivedUnixNanos, payload);
  }

  /** The allowance in a time frame; empty if the frame has no valid one. */
  public static Optional<SeriesAllowance> in(IngestFrame frame) {
    if (!frame.tenant().equals(FRAME_TENANT)) {
      return Optional.empty();
    }
    try {
      return Optional.of(
          decode(new ByteInput(frame.payload(), frame.payloadOffset(), frame.payloadLength())));
    } catch (CorruptBytesException | IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  void encode(ByteOutput out) {
    out.varint(shards);
    out.varint(tenants.size());
    tenants.forEach((tenant, series) -> {
      out.string(tenant);
      out.varint(series);
    });
  }

  static SeriesAllowance decode(ByteInput in) {
    int shards = in.size();
    Map<String, Integer> tenants = new HashMap<>();
    for (int remaining = in.count(); remaining > 0; remaining--) {
      tenants.put(in.string(), in.size());
    }
    return new SeriesAllowance(shards, tenants);
  }
}
