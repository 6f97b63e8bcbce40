import * as keys from "../../api/generated/conventions";
import { aggregated, anyKey, every } from "./aggregation";
import {
  combined,
  either,
  highest,
  highestRate,
  level,
  overDevices,
  rate,
  share,
} from "./measures";
import { chart, topChart, type Template } from "./template";

const DEVICE = anyKey(keys.DEVICE);
const DISK_DIRECTION = anyKey(keys.DISK_DIRECTION);
const NETWORK_DIRECTION = anyKey(keys.NETWORK_DIRECTION);
const INTERFACE = anyKey(keys.NETWORK_INTERFACE);
const used = (metric: string, state: readonly string[]) => metric + every(state, '=~"used|"');

const overInterfaces = (...sources: string[]) =>
  overDevices(`${INTERFACE} ${NETWORK_DIRECTION}`, rate(...sources));

// Each instrumented process on a host may report the host's metrics. Duplicates cancel out in a share.
const HOSTS: Template = {
  name: "hosts",
  title: "Hosts",
  variables: { host_name: "Host" },
  charts: [
    chart(
      "CPU utilization",
      "ratio",
      "host_name",
      share(rate, `system_cpu_time_seconds_total${every(keys.CPU_MODE, '!~"idle|wait|iowait"')}`),
    ),
    chart("Load, 1 minute", "", "host_name", highest("system_cpu_load_average_1m")),
    chart(
      "Memory used",
      "By",
      "host_name",
      highest(used("system_memory_usage_bytes", keys.MEMORY_STATE)),
    ),
    chart(
      "File system usage",
      "ratio",
      `host_name ${anyKey(keys.FILESYSTEM_MOUNTPOINT)}`,
      // As in `df`, reserved space is not part of the total.
      combined(
        level(used("system_filesystem_usage_bytes", keys.FILESYSTEM_STATE)),
        level(`system_filesystem_usage_bytes${every(keys.FILESYSTEM_STATE, '!="reserved"')}`),
        (part, all) => `${part} / ${all}`,
      ),
    ),
    chart(
      "Disk traffic",
      "By/s",
      `host_name ${DEVICE} ${DISK_DIRECTION}`,
      highestRate("system_disk_io_bytes_total"),
    ),
    chart(
      "Disk busy",
      "ratio",
      `host_name ${DEVICE}`,
      highestRate("system_disk_io_time_seconds_total"),
    ),
    // A sum would count the traffic of bridges, bonds and containers twice.
    chart(
      "Network traffic, busiest interface",
      "By/s",
      `host_name ${NETWORK_DIRECTION}`,
      highestRate(`system_network_io_bytes_total${every(keys.NETWORK_INTERFACE, '!="lo"')}`),
    ),
    chart("Network errors and drops", "1/s", "host_name", {
      errors: overInterfaces("system_network_errors_total"),
      dropped: overInterfaces(
        "system_network_packet_dropped_total",
        "system_network_dropped_total",
        "system_network_dropped_packets_total",
      ),
    }),
    chart(
      "Swap used",
      "By",
      "host_name",
      overDevices(DEVICE, level(used("system_paging_usage_bytes", keys.PAGING_STATE))),
    ),
  ],
};

const CONTAINER = "k8s_pod_name k8s_container_name|container_name";

const CONTAINERS: Template = {
  name: "containers",
  title: "Containers",
  variables: { k8s_namespace_name: "Namespace", host_name: "Host" },
  charts: [
    chart(
      "CPU cores",
      "",
      CONTAINER,
      rate("container_cpu_time_seconds_total", "container_cpu_usage_nanoseconds_total"),
    ),
    chart(
      "Memory",
      "By",
      CONTAINER,
      level(
        "container_memory_working_set_bytes",
        "container_memory_usage_bytes",
        "container_memory_usage_total_bytes",
      ),
    ),
    chart(
      "CPU throttled time",
      "ratio",
      CONTAINER,
      rate("container_cpu_throttling_data_throttled_time_nanoseconds_total"),
    ),
    chart("Network traffic", "By/s", CONTAINER, {
      received: rate(
        'container_network_io_bytes_total{network_io_direction="receive"}',
        "container_network_io_usage_rx_bytes_total",
      ),
      sent: rate(
        'container_network_io_bytes_total{network_io_direction="transmit"}',
        "container_network_io_usage_tx_bytes_total",
      ),
    }),
    chart(
      "Disk traffic",
      "By/s",
      `${CONTAINER} disk_io_direction|operation`,
      rate(
        "container_disk_io_bytes_total",
        'container_blockio_io_service_bytes_recursive_total{operation=~"(?i)read|write"}',
      ),
    ),
    chart("File system used", "By", CONTAINER, level("container_filesystem_usage_bytes")),
  ],
};

const POD = "k8s_namespace_name k8s_pod_name";
const missing = (desired: string[], there: string[]) =>
  combined(highest(...desired), highest(...there), (a, b) => `${a} - ${b}`);
const ofNodes = (title: string, unit: string, measure: ReturnType<typeof level>) => ({
  ...chart(title, unit, "k8s_node_name", measure),
  isUnfiltered: true,
});

/** The Collector reports a pod's phase as a number. */
const inPhase = (name: string, number: number) =>
  either(level(`k8s_pod_status_phase{k8s_pod_status_phase="${name}"}`), ({ where, by }) => [
    {
      text: aggregated("sum", by, `k8s_pod_phase{${where}} == bool ${number}`),
      needs: ["k8s_pod_phase"],
    },
  ]);

const KUBERNETES: Template = {
  name: "kubernetes",
  title: "Kubernetes",
  variables: { k8s_namespace_name: "Namespace" },
  charts: [
    chart("Pods", "", "k8s_namespace_name", {
      running: inPhase("Running", 2),
      pending: inPhase("Pending", 1),
      failed: inPhase("Failed", 4),
    }),
    topChart(
      "Container restarts",
      "",
      POD,
      level("k8s_container_restart_count", "k8s_container_restarts"),
    ),
    topChart(
      "Unavailable pods by workload",
      "",
      "k8s_namespace_name k8s_deployment_name k8s_statefulset_name k8s_daemonset_name",
      {
        deployment: missing(
          ["k8s_deployment_pod_desired", "k8s_deployment_desired_pods", "k8s_deployment_desired"],
          [
            "k8s_deployment_pod_available",
            "k8s_deployment_available_pods",
            "k8s_deployment_available",
          ],
        ),
        "stateful set": missing(
          ["k8s_statefulset_pod_desired", "k8s_statefulset_desired_pods"],
          ["k8s_statefulset_pod_ready", "k8s_statefulset_ready_pods"],
        ),
        "daemon set": missing(
          ["k8s_daemonset_node_desired_scheduled", "k8s_daemonset_desired_scheduled_nodes"],
          ["k8s_daemonset_node_ready", "k8s_daemonset_ready_nodes"],
        ),
      },
    ),
    topChart("Pod CPU cores", "", POD, rate("k8s_pod_cpu_time_seconds_total")),
    topChart(
      "Pod memory",
      "By",
      POD,
      level("k8s_pod_memory_working_set_bytes", "k8s_pod_memory_usage_bytes"),
    ),
    topChart(
      "Pod network traffic",
      "By/s",
      `${POD} ${NETWORK_DIRECTION}`,
      rate("k8s_pod_network_io_bytes_total"),
    ),
    ofNodes("Node CPU cores", "", rate("k8s_node_cpu_time_seconds_total")),
    ofNodes(
      "Node memory",
      "By",
      level("k8s_node_memory_working_set_bytes", "k8s_node_memory_usage_bytes"),
    ),
    ofNodes(
      "Node file system usage",
      "ratio",
      combined(
        highest("k8s_node_filesystem_usage_bytes"),
        highest("k8s_node_filesystem_capacity_bytes"),
        (a, b) => `${a} / ${b}`,
      ),
    ),
  ],
};

/** Infrastructure dashboards. */
export const MACHINES = [HOSTS, CONTAINERS, KUBERNETES];
