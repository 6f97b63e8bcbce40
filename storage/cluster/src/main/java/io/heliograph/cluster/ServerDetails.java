package io.heliograph.cluster;

import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.Maps;
import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.base.encoding.CorruptBytesException;
import io.heliograph.base.upgrade.ClusterVersion;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The fields at the end of a heartbeat: a server's role, load, problems and version. A reader
 * ignores the bytes after the fields that it knows, so the next release can append some.
 *
 * <p>Immutable.
 *
 * @param isReceiver whether the server stores only documents. It then never claims the lease, and
 *     serves neither queries nor snapshots
 * @param demand the rate at which each rate-limited tenant sends to this server, by the name of the
 *     limit and then by tenant; empty unless the cluster has shards
 * @param archive empty if the server writes to no object store
 * @param problems the message of each current problem, by the name of its built-in alert
 * @param canLead whether its alerting stores are current, even if it is not ready
 * @param version the highest {@link ClusterVersion} that the server supports; 0 if it is unknown
 * @param olderServers the servers for which it lets the cluster version wait
 */
public record ServerDetails(
    boolean isReceiver,
    Map<String, Map<String, Long>> demand,
    Optional<ArchiveHealth> archive,
    Map<String, String> problems,
    boolean canLead,
    int version,
    List<String> olderServers) {

  /** The details of a heartbeat in the roster file, and of one that has none that can be read. */
  static final ServerDetails NONE =
      new ServerDetails(false, Map.of(), Optional.empty(), Map.of(), false, 0, List.of());

  public ServerDetails {
    demand = ImmutableSortedMap.copyOf(Maps.transformValues(demand, ImmutableSortedMap::copyOf));
    problems = ImmutableSortedMap.copyOf(problems);
    olderServers = List.copyOf(olderServers);
  }

  /** The details of this server, before {@link Membership} has added what it knows. */
  public ServerDetails(
      boolean isReceiver,
      Map<String, Map<String, Long>> demand,
      Optional<ArchiveHealth> archive,
      Map<String, String> problems) {
    this(isReceiver, demand, archive, problems, false, ClusterVersion.CURRENT, List.of());
  }

  ServerDetails with(boolean canLeadNow, List<String> older) {
    return new ServerDetails(isReceiver, demand, archive, problems, canLeadNow, version, older);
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
    PreviousCapabilities.write(out);
    out.varint(version);
    out.list(olderServers, out::string);
  }

  /**
   * The log can still have the shorter heartbeats of any earlier release. Their lease requests
   * decide which fenced frames count, so they must not be skipped for their details.
   */
  static ServerDetails decode(ByteInput in) {
    try {
      return decodeAll(in);
    } catch (CorruptBytesException e) {
      return NONE;
    }
  }

  private static ServerDetails decodeAll(ByteInput in) {
    boolean isReceiver = in.u8() != 0;
    Map<String, Map<String, Long>> demand = new HashMap<>();
    for (int limits = in.count(); limits > 0; limits--) {
      Map<String, Long> tenants = new HashMap<>();
      demand.put(in.string(), tenants);
      for (int remaining = in.count(); remaining > 0; remaining--) {
        tenants.put(in.string(), in.varint());
      }
    }
    Optional<ArchiveHealth> archive =
        in.u8() != 0 ? Optional.of(ArchiveHealth.decode(in)) : Optional.empty();
    Map<String, String> problems = new HashMap<>();
    for (int remaining = in.count(); remaining > 0; remaining--) {
      problems.put(in.string(), in.string());
    }
    boolean canLead = in.u8() != 0;
    int version = PreviousCapabilities.readVersion(in);
    List<String> older = new ArrayList<>();
    if (in.remaining() > 0) {
      version = in.size();
      for (int remaining = in.count(); remaining > 0; remaining--) {
        older.add(in.string());
      }
    }
    return new ServerDetails(isReceiver, demand, archive, problems, canLead, version, older);
  }
}
