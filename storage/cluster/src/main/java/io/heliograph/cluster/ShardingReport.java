package io.heliograph.cluster;

import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.Maps;
import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The optional fields at the end of a heartbeat: a server's role, load, problems and capabilities.
 *
 * <p>During a rolling upgrade, servers of different releases read each other's heartbeats. So each
 * release has only appended fields, and a reader ignores the bytes after those that it knows. In
 * the other direction, the point at which the bytes end shows how old the sender is. Two
 * capabilities have no field of their own, and are derived from that point:
 *
 * <pre>
 * last field sent   removesRetries   problems   routesByLoad   canLead
 * demand            false            empty      false          false
 * archive           true             empty      false          false
 * problems          true             present    false          false
 * canLead           true             present    true           as sent
 * </pre>
 *
 * <p>Example: a server of this release with no demand, archive or problem sends the five bytes 0,
 * 0, 0, 0, 1 if it can lead. Release 080d914 reads the first four, and sends only four itself. This
 * release then knows that the other server skips retried requests, but does not route by load.
 *
 * <p>The roster file does not store these fields. Immutable.
 *
 * @param isReceiver whether the server stores only documents. It then never claims the lease, and
 *     serves neither queries nor snapshots
 * @param demand the rate at which each rate-limited tenant sends to this server, by the name of the
 *     limit and then by tenant; empty unless the cluster has shards
 * @param archive empty if the server writes to no object store, or its version does not report this
 * @param removesRetries whether its version skips retried requests. Exactly these versions report
 *     the archive
 * @param problems the message of each current problem, by the name of its built-in alert; empty for
 *     release f3fa060 and earlier ones
 * @param canLead whether its alerting stores are current, even if it is not ready; false for
 *     release 080d914 and earlier ones, which act as the leader only with all stores
 * @param routesByLoad whether its version gives all lanes only to busy tenants. Exactly these
 *     versions report whether they can lead
 */
public record ShardingReport(
    boolean isReceiver,
    Map<String, Map<String, Long>> demand,
    Optional<ArchiveHealth> archive,
    boolean removesRetries,
    Optional<Map<String, String>> problems,
    boolean canLead,
    boolean routesByLoad) {

  /** The report of a server that has all stores and no demand. */
  public static final ShardingReport IDLE = new ShardingReport(false, Map.of());

  public ShardingReport {
    demand = ImmutableSortedMap.copyOf(Maps.transformValues(demand, ImmutableSortedMap::copyOf));
    problems = problems.map(ImmutableSortedMap::copyOf);
  }

  /** A report before {@link Membership} has added whether the server can lead. */
  public ShardingReport(
      boolean isReceiver,
      Map<String, Map<String, Long>> demand,
      Optional<ArchiveHealth> archive,
      boolean removesRetries,
      Optional<Map<String, String>> problems) {
    this(isReceiver, demand, archive, removesRetries, problems, false, problems.isPresent());
  }

  /** The report of a server of this version without problems. */
  public ShardingReport(
      boolean isReceiver, Map<String, Map<String, Long>> demand, Optional<ArchiveHealth> archive) {
    this(isReceiver, demand, archive, true, Optional.of(Map.of()));
  }

  /** The report of a server without an object store. */
  public ShardingReport(boolean isReceiver, Map<String, Map<String, Long>> demand) {
    this(isReceiver, demand, Optional.empty());
  }

  ShardingReport withCanLead(boolean now) {
    return new ShardingReport(
        isReceiver, demand, archive, removesRetries, problems, now, routesByLoad);
  }

  void encode(ByteOutput out) {
    out.u8(isReceiver ? 1 : 0);
    out.varint(demand.size());
    demand.forEach((limit, tenants) -> {
      out.string(limit);
      out.varint(tenants.size());
      tenants.forEach((tenant, perSecond) -> {
        out.string(tenant);
        out.varint(perSecond);
      });
    });
    out.u8(archive.isPresent() ? 1 : 0);
    archive.ifPresent(health -> health.encode(out));
    if (problems.isPresent()) {
      out.varint(problems.get().size());
      problems
          .get()
          .forEach((alert, message) -> {
            out.string(alert);
            out.string(message);
          });
      out.u8(canLead ? 1 : 0);
    }
  }

  static ShardingReport decode(ByteInput in) {
    boolean isReceiver = in.u8() != 0;
    Map<String, Map<String, Long>> demand = new HashMap<>();
    for (int limits = in.count(); limits > 0; limits--) {
      Map<String, Long> tenants = new HashMap<>();
      demand.put(in.string(), tenants);
      for (int remaining = in.count(); remaining > 0; remaining--) {
        tenants.put(in.string(), in.varint());
      }
    }
    if (in.remaining() == 0) {
      return new ShardingReport(isReceiver, demand, Optional.empty(), false, Optional.empty());
    }
    Optional<ArchiveHealth> archive =
        in.u8() != 0 ? Optional.of(ArchiveHealth.decode(in)) : Optional.empty();
    if (in.remaining() == 0) {
      return new ShardingReport(isReceiver, demand, archive, true, Optional.empty());
    }
    Map<String, String> problems = new HashMap<>();
    for (int remaining = in.count(); remaining > 0; remaining--) {
      problems.put(in.string(), in.string());
    }
    boolean routesByLoad = in.remaining() > 0;
    boolean canLead = routesByLoad && in.u8() != 0;
    return new ShardingReport(
        isReceiver, demand, archive, true, Optional.of(problems), canLead, routesByLoad);
  }
}
