package io.heliograph.analysis.host;

import static io.heliograph.analysis.host.HostMeasure.CPU_CORES;
import static io.heliograph.analysis.host.HostMeasure.CPU_UTILIZATION;
import static io.heliograph.analysis.host.HostMeasure.DISK_BYTES;
import static io.heliograph.analysis.host.HostMeasure.DISK_UTILIZATION;
import static io.heliograph.analysis.host.HostMeasure.MEMORY_BYTES;
import static io.heliograph.analysis.host.HostMeasure.MEMORY_UTILIZATION;
import static io.heliograph.analysis.host.HostPromql.share;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** The measures in the metrics of the Collector's kubelet stats receiver. */
final class KubeletQueries {

  private static final String NODE_MEMORY = "k8s_node_memory_working_set_bytes";

  private KubeletQueries() {}

  static String nodeSeen(HostPromql q, Duration range) {
    return q.max(q.lastSeen(range, NODE_MEMORY));
  }

  /**
   * The time of the first or last data point of each instance of a pod.
   *
   * @param function the PromQL function that selects the time
   */
  static String podSeen(HostPromql q, String function, Duration range) {
    return q.and("k8s_pod_uid").max(q.over(function, range, "k8s_pod_memory_working_set_bytes"));
  }

  /** Only the cluster receiver knows the number of cores. */
  static List<MeasureQuery> ofNode(HostPromql q) {
    List<MeasureQuery> queries = common(q, "k8s_node");
    String files = q.max(q.level("k8s_node_filesystem_usage_bytes"));
    queries.addAll(
        List.of(
            MeasureQuery.of(
                CPU_UTILIZATION,
                "(%s) / %s"
                    .formatted(
                        cores(q, "k8s_node"),
                        q.max(
                            q.level("k8s_node_cpu_allocatable")
                                + " or "
                                + q.level("k8s_node_allocatable_cpu")))),
            MeasureQuery.of(
                MEMORY_UTILIZATION,
                share(
                    q.max(q.level(NODE_MEMORY)),
                    q.max(q.level("k8s_node_memory_available_bytes")))),
            MeasureQuery.of(
                DISK_UTILIZATION,
                share(files, q.max(q.level("k8s_node_filesystem_available_bytes")))),
            MeasureQuery.of(
                DISK_UTILIZATION,
                files + " / " + q.max(q.level("k8s_node_filesystem_capacity_bytes")))));
    return queries;
  }

  static List<MeasureQuery> ofPod(HostPromql q) {
    List<MeasureQuery> queries = common(q, "k8s_pod");
    queries.add(gauge(q, CPU_UTILIZATION, "k8s_pod_cpu_limit_utilization_ratio"));
    queries.add(gauge(q, MEMORY_UTILIZATION, "k8s_pod_memory_limit_utilization_ratio"));
    return queries;
  }

  private static List<MeasureQuery> common(HostPromql q, String prefix) {
    List<MeasureQuery> queries = new ArrayList<>();
    queries.add(MeasureQuery.of(CPU_CORES, cores(q, prefix)));
    queries.add(gauge(q, MEMORY_BYTES, prefix + "_memory_working_set_bytes"));
    queries.add(gauge(q, DISK_BYTES, prefix + "_filesystem_usage_bytes"));
    queries.addAll(SystemQueries.interfaces(q, prefix + "_network_io_bytes_total"));
    return queries;
  }

  /** The kubelet updates the counter on its own schedule, so the gauge is more accurate. */
  private static String cores(HostPromql q, String prefix) {
    return q.max(q.level(prefix + "_cpu_usage"))
        + " or "
        + q.max(q.rate(prefix + "_cpu_time_seconds_total"));
  }

  private static MeasureQuery gauge(HostPromql q, HostMeasure measure, String metric) {
    return MeasureQuery.of(measure, q.max(q.level(metric)));
  }
}
