package io.heliograph.analysis.host;

import static io.heliograph.analysis.host.HostMeasure.CPU_CORES;
import static io.heliograph.analysis.host.HostMeasure.CPU_UTILIZATION;
import static io.heliograph.analysis.host.HostMeasure.DISK_BYTES;
import static io.heliograph.analysis.host.HostMeasure.DISK_READ;
import static io.heliograph.analysis.host.HostMeasure.DISK_UTILIZATION;
import static io.heliograph.analysis.host.HostMeasure.DISK_WRITE;
import static io.heliograph.analysis.host.HostMeasure.MEMORY_BYTES;
import static io.heliograph.analysis.host.HostMeasure.MEMORY_UTILIZATION;
import static io.heliograph.analysis.host.HostMeasure.NETWORK_RECEIVE;
import static io.heliograph.analysis.host.HostMeasure.NETWORK_TRANSMIT;
import static io.heliograph.analysis.host.HostPromql.eitherLabel;
import static io.heliograph.analysis.host.HostPromql.neitherLabel;

import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;

/**
 * The definition of each measure, for each family of metrics. Attributes are matched under the
 * names of both the Collector's receivers and the semantic conventions.
 */
final class MeasureQueries {

  /** Partitions and stacked devices, whose traffic also counts on a physical disk. */
  private static final String VIRTUAL_DISKS =
      "(z?ram|loop|dm-|md)[0-9].*|(h|s|v|xv)d[a-z]+[0-9]+|(nvme[0-9]+n|mmcblk)[0-9]+p[0-9]+";

  /** Loopback, and interfaces whose traffic also counts on a physical one. */
  private static final String VIRTUAL_INTERFACES =
      "lo|(veth|docker|br-|virbr|cni|flannel|cali|cilium|lxc|tunl|ifb|bond).*|.+[.][0-9]+";

  /** File systems in memory, and read-only images, which are always full. */
  private static final String VIRTUAL_FILE_SYSTEMS = "(dev)?tmpfs|ramfs|squashfs|erofs|iso9660";

  private static final String IDLE = "idle|wait|iowait";
  private static final String[] CPU_STATE = {"state", "cpu_mode", "system_cpu_state"};
  private static final String[] MEMORY_STATE = {"state", "system_memory_state"};
  private static final String[] DISK = {"device", "system_device"};
  private static final String[] INTERFACE = {"device", "system_device", "network_interface_name"};
  private static final String MOUNT = "mountpoint, system_filesystem_mountpoint";

  private static final String SYSTEM_CPU = "system_cpu_time_seconds_total";
  private static final String SYSTEM_MEMORY = "system_memory_usage_bytes";
  private static final String NODE_CPU = "node_cpu_seconds_total";

  private MeasureQueries() {}

  /**
   * The time of each host's newest {@code system.*} point. CPU series are numerous, so read a short
   * range.
   */
  static String systemSeen(HostPromql q, Duration range) {
    return q.max(q.lastSeen(range, SYSTEM_MEMORY, eitherLabel("used", MEMORY_STATE)))
        + " or "
        + q.max(q.lastSeen(HostPromql.LOOKBACK, SYSTEM_CPU, eitherLabel("idle", CPU_STATE)));
  }

  /** The metrics {@code system.*}, of the Collector's host metrics receiver or of an SDK. */
  static Map<HostMeasure, String> system(HostPromql q) {
    Map<HostMeasure, String> queries = new EnumMap<>(HostMeasure.class);
    queries.put(
        CPU_UTILIZATION,
        share(
            q.sum(q.rate(SYSTEM_CPU, neitherLabel(IDLE, CPU_STATE))),
            q.sum(q.rate(SYSTEM_CPU, eitherLabel(IDLE, CPU_STATE)))));

    String used = q.max(q.level(SYSTEM_MEMORY, eitherLabel("used", MEMORY_STATE)));
    // The states overlap, so their sum only approximates the total.
    String states =
        q.level(SYSTEM_MEMORY, eitherLabel("used|free|cached|buffer(s|ed)", MEMORY_STATE));
    queries.put(MEMORY_BYTES, used);
    queries.put(
        MEMORY_UTILIZATION,
        "%s / (%s or %s)"
            .formatted(
                used,
                q.max(q.level("system_memory_limit_bytes")),
                q.sum(q.perDevice(String.join(", ", MEMORY_STATE), states))));

    String files = "system_filesystem_usage_bytes";
    String excludeVirtual = neitherLabel(VIRTUAL_FILE_SYSTEMS, "type", "system_filesystem_type");
    queries.put(
        DISK_UTILIZATION,
        q.max(
            "sum by (%1$s, %2$s) (%3$s) / (sum by (%1$s, %2$s) (%4$s) > 0)"
                .formatted(
                    q.by(),
                    MOUNT,
                    q.level(
                        files,
                        excludeVirtual,
                        eitherLabel("used", "state", "system_filesystem_state")),
                    q.level(files, excludeVirtual))));
    queries.put(DISK_READ, systemDisks(q, "read"));
    queries.put(DISK_WRITE, systemDisks(q, "write"));
    queries.put(NETWORK_RECEIVE, systemInterfaces(q, "receive"));
    queries.put(NETWORK_TRANSMIT, systemInterfaces(q, "transmit"));
    return queries;
  }

  private static String systemDisks(HostPromql q, String direction) {
    return q.sum(
        q.perDevice(
            String.join(", ", DISK),
            q.rate(
                "system_disk_io_bytes_total",
                eitherLabel(direction, "direction", "disk_io_direction"),
                neitherLabel(VIRTUAL_DISKS, DISK))));
  }

  private static String systemInterfaces(HostPromql q, String direction) {
    return q.sum(
        q.perDevice(
            String.join(", ", INTERFACE),
            q.rate(
                "system_network_io_bytes_total",
                networkDirection(direction),
                neitherLabel(VIRTUAL_INTERFACES, INTERFACE))));
  }

  /** The time of each node_exporter's newest point, with its host name if it reports one. */
  static String nodeExporterSeen(HostPromql q, Duration range) {
    return "max by (instance, nodename) (%s) or on (instance) %s"
        .formatted(
            q.lastSeen(range, "node_uname_info"),
            q.max(q.lastSeen(range, "node_memory_MemTotal_bytes")));
  }

  /** The metrics of node_exporter on Linux. */
  static Map<HostMeasure, String> nodeExporter(HostPromql q) {
    Map<HostMeasure, String> queries = new EnumMap<>(HostMeasure.class);
    queries.put(
        CPU_UTILIZATION,
        share(
            q.sum(q.rate(NODE_CPU, neitherLabel(IDLE, "mode"))),
            q.sum(q.rate(NODE_CPU, eitherLabel(IDLE, "mode")))));

    String total = q.max(q.level("node_memory_MemTotal_bytes"));
    String available = q.max(q.level("node_memory_MemAvailable_bytes"));
    queries.put(MEMORY_BYTES, total + " - " + available);
    queries.put(MEMORY_UTILIZATION, "1 - " + available + " / " + total);

    String excludeVirtual = neitherLabel(VIRTUAL_FILE_SYSTEMS, "fstype");
    queries.put(
        DISK_UTILIZATION,
        q.max(
            "1 - %s / (%s > 0)"
                .formatted(
                    q.perDevice(
                        "mountpoint", q.level("node_filesystem_free_bytes", excludeVirtual)),
                    q.perDevice(
                        "mountpoint", q.level("node_filesystem_size_bytes", excludeVirtual)))));
    queries.put(DISK_READ, nodeDevices(q, "disk_read", VIRTUAL_DISKS));
    queries.put(DISK_WRITE, nodeDevices(q, "disk_written", VIRTUAL_DISKS));
    queries.put(NETWORK_RECEIVE, nodeDevices(q, "network_receive", VIRTUAL_INTERFACES));
    queries.put(NETWORK_TRANSMIT, nodeDevices(q, "network_transmit", VIRTUAL_INTERFACES));
    return queries;
  }

  private static String nodeDevices(HostPromql q, String counter, String excluded) {
    return q.sum(
        q.perDevice(
            "device",
            q.rate("node_" + counter + "_bytes_total", neitherLabel(excluded, "device"))));
  }

  static String nodeSeen(HostPromql q, Duration range) {
    return q.max(q.lastSeen(range, "k8s_node_memory_working_set_bytes"));
  }

  /** A node in the kubelet's statistics. Only the cluster receiver knows its number of cores. */
  static Map<HostMeasure, String> node(HostPromql q) {
    Map<HostMeasure, String> queries = kubelet(q, "k8s_node");
    queries.put(
        CPU_UTILIZATION,
        "(%s) / %s".formatted(queries.get(CPU_CORES), q.max(q.level("k8s_node_allocatable_cpu"))));
    queries.put(
        MEMORY_UTILIZATION,
        share(
            q.max(q.level("k8s_node_memory_working_set_bytes")),
            q.max(q.level("k8s_node_memory_available_bytes"))));
    queries.put(
        DISK_UTILIZATION,
        queries.get(DISK_BYTES) + " / " + q.max(q.level("k8s_node_filesystem_capacity_bytes")));
    return queries;
  }

  /** The time of each pod's newest point, with its node if the Collector added that. */
  static String podSeen(HostPromql q, Duration range) {
    return "max by (%s, k8s_node_name) (%s)"
        .formatted(q.by(), q.lastSeen(range, "k8s_pod_memory_working_set_bytes"));
  }

  /** A pod in the kubelet's statistics. */
  static Map<HostMeasure, String> pod(HostPromql q) {
    Map<HostMeasure, String> queries = kubelet(q, "k8s_pod");
    queries.put(CPU_UTILIZATION, q.max(q.level("k8s_pod_cpu_limit_utilization_ratio")));
    queries.put(MEMORY_UTILIZATION, q.max(q.level("k8s_pod_memory_limit_utilization_ratio")));
    return queries;
  }

  private static Map<HostMeasure, String> kubelet(HostPromql q, String prefix) {
    Map<HostMeasure, String> queries = new EnumMap<>(HostMeasure.class);
    // The kubelet updates the counter on its own schedule, so the gauge is more accurate.
    queries.put(
        CPU_CORES,
        q.max(q.level(prefix + "_cpu_usage"))
            + " or "
            + q.max(q.rate(prefix + "_cpu_time_seconds_total")));
    queries.put(MEMORY_BYTES, q.max(q.level(prefix + "_memory_working_set_bytes")));
    queries.put(DISK_BYTES, q.max(q.level(prefix + "_filesystem_usage_bytes")));
    queries.put(NETWORK_RECEIVE, kubeletInterfaces(q, prefix, "receive"));
    queries.put(NETWORK_TRANSMIT, kubeletInterfaces(q, prefix, "transmit"));
    return queries;
  }

  private static String kubeletInterfaces(HostPromql q, String prefix, String direction) {
    return q.sum(
        q.perDevice(
            "interface, network_interface_name",
            q.rate(
                prefix + "_network_io_bytes_total",
                networkDirection(direction),
                neitherLabel(VIRTUAL_INTERFACES, "interface", "network_interface_name"))));
  }

  private static String networkDirection(String direction) {
    return eitherLabel(direction, "direction", "network_io_direction");
  }

  private static String share(String part, String rest) {
    return "%1$s / (%1$s + %2$s)".formatted(part, rest);
  }
}
