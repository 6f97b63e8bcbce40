package io.heliograph.cluster;

import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The fields at the end of a heartbeat: a server's role, load, problems and capabilities.
 *
 * <p>During a rolling upgrade, servers of different releases read each other's heartbeats. So each
 * release has only appended fields, and a reader ignores the bytes after those that it knows.
 * Release 080d914 and earlier ones state no capabilities, but each ends its heartbeat at another
 * field. {@link #decode} is the only place that derives capabilities from that.
 *
 * <p>Example: a server with no demand, archive or problem sends four zero bytes, then 1 if it can
 * lead, and then its capabilities. Release 080d914 reads only the four bytes, and sends only those.
 * Its heartbeat is therefore decoded with the capabilities {@link #OF_080D914}.
 *
 * <p>Immutable.
 *
 * @param isReceiver whether the server stores only documents. It then never claims the lease, and
 *     serves neither queries nor snapshots
 * @param demand the rate at which each rate-limited tenant sends to this server, by the name of the
 *     limit and then by tenant; empty unless the cluster has shards
 * @param archive empty if the server writes to no object store, or its version does not report this
 * @param problems the message of each current problem, by the name of its built-in alert; empty for
 *     release f3fa060 and earlier ones
 * @param canLead whether its alerting stores are current, even if it is not ready; false for
 *     release 080d914 and earlier ones, which act as the leader only with all stores
 * @param capabilities those of the server that this version knows
 */
public record ServerDetails(
    boolean isReceiver,
    Map<String, Map<String, Long>> demand,
    Optional<ArchiveHealth> archive,
    Map<String, String> problems,
    boolean canLead,
    Set<Capability> capabilities) {

  /** The details of release 2aa342c, which sends none, and of a heartbeat in the roster file. */
  static final ServerDetails NONE =
      new ServerDetails(false, Map.of(), Optional.empty(), Map.of(), false, Set.of());

  private static final Set<Capability> OF_77075F8 = Set.of(Capability.SHARDS);
  private static final Set<Capability> OF_F3FA060 =
      Sets.union(OF_77075F8, Set.of(Capability.REQUEST_DIGESTS, Capability.RETENTION_RULES));
  private static final Set<Capability> OF_080D914 =
      Sets.union(OF_F3FA060, Set.of(Capability.LOGQL_RETENTION_RULES, Capability.DISCARDED_SHARDS));

  public ServerDetails {
    demand = ImmutableSortedMap.copyOf(Maps.transformValues(demand, ImmutableSortedMap::copyOf));
    problems = ImmutableSortedMap.copyOf(problems);
    capabilities = Sets.immutableEnumSet(capabilities);
  }

  /** The details of this server, before {@link Membership} has added whether it can lead. */
  public ServerDetails(
      boolean isReceiver,
      Map<String, Map<String, Long>> demand,
      Optional<ArchiveHealth> archive,
      Map<String, String> problems) {
    this(isReceiver, demand, archive, problems, false, EnumSet.allOf(Capability.class));
  }

  ServerDetails withCanLead(boolean now) {
    return new ServerDetails(isReceiver, demand, archive, problems, now, capabilities);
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
    out.varint(problems.size());
    problems.forEach((alert, message) -> {
      out.string(alert);
      out.string(message);
    });
    out.u8(canLead ? 1 : 0);
    out.varint(capabilities.size());
    capabilities.forEach(capability -> out.varint(capability.code()));
  }

  static ServerDetails decode(ByteInput in) {
    if (in.remaining() == 0) {
      return NONE;
    }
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
      return new ServerDetails(isReceiver, demand, Optional.empty(), Map.of(), false, OF_77075F8);
    }
    Optional<ArchiveHealth> archive =
        in.u8() != 0 ? Optional.of(ArchiveHealth.decode(in)) : Optional.empty();
    if (in.remaining() == 0) {
      return new ServerDetails(isReceiver, demand, archive, Map.of(), false, OF_F3FA060);
    }
    Map<String, String> problems = new HashMap<>();
    for (int remaining = in.count(); remaining > 0; remaining--) {
      problems.put(in.string(), in.string());
    }
    if (in.remaining() == 0) {
      return new ServerDetails(isReceiver, demand, archive, problems, false, OF_080D914);
    }
    boolean canLead = in.u8() != 0;
    Set<Capability> capabilities = in.remaining() == 0 ? OF_080D914 : stated(in);
    return new ServerDetails(isReceiver, demand, archive, problems, canLead, capabilities);
  }

  /** Ignores the unknown codes of a newer server. */
  private static Set<Capability> stated(ByteInput in) {
    Set<Long> codes = new HashSet<>();
    for (int remaining = in.count(); remaining > 0; remaining--) {
      codes.add(in.varint());
    }
    return Sets.filter(
        EnumSet.allOf(Capability.class), known -> codes.contains((long) known.code()));
  }
}
