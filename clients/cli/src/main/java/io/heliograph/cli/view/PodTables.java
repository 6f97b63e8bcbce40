package io.heliograph.cli.view;

import static io.heliograph.cli.text.Formats.printable;

import io.heliograph.api.v1.KubernetesCondition;
import io.heliograph.api.v1.KubernetesEvent;
import io.heliograph.api.v1.ListPodsResponse;
import io.heliograph.api.v1.Pod;
import io.heliograph.api.v1.Workload;
import io.heliograph.cli.text.Formats;
import io.heliograph.cli.text.Listing;
import io.heliograph.cli.text.Page;
import java.util.List;

/** Prints the Kubernetes workloads, pods and events of a service. */
public final class PodTables {

  /** The largest limit of ListPods. */
  public static final int LIMIT_MAX = 10_000;

  private static final int CRASH_LOGS_MAX = 3;
  private static final double MEBIBYTE = 1 << 20;

  private PodTables() {}

  public static void print(ListPodsResponse response, Page page) {
    response.getWorkloadsList().forEach(workload -> page.line(line(workload)));
    response.getSetupHintsList().forEach(hint -> page.line(printable(hint)));
    if (response.getPodsCount() > 0) {
      page.title("pods at " + Formats.timeSeconds(response.getTimeUnixNano()));
      page.list(rows(response.getPodsList()).withTotal(response.getTotalCount()));
    }
    crashLogs(response.getPodsList(), page);
    if (response.getEventsCount() > 0) {
      page.title("events");
      response.getEventsList().forEach(event -> page.line(line(event)));
    }
  }

  /** The label of a condition, with its reason if it has one. */
  static String describe(KubernetesCondition condition) {
    return printable(
        condition.getLabel()
            + (condition.getReason().isEmpty() ? "" : ": " + condition.getReason()));
  }

  private static String line(Workload workload) {
    return "%s %s: %s of %s available. %s"
        .formatted(
            printable(workload.getKind()),
            HostTables.name(workload.getCluster(), workload.getNamespace(), workload.getName()),
            workload.getAvailableCount(),
            workload.getDesiredCount(),
            describe(workload.getCondition()));
  }

  private static String line(KubernetesEvent event) {
    return printable(
        "%s %-7s %s %s %s: %s"
            .formatted(
                Formats.timeSeconds(event.getTimeUnixNano()),
                event.getWarning() ? "Warning" : "Normal",
                event.getObjectKind(),
                event.getObjectName(),
                event.getReason(),
                event.getMessage()));
  }

  private static Listing rows(List<Pod> pods) {
    Listing list =
        new Listing("pods", "~POD", ">RESTARTS", ">CPU_LIMIT", ">MEMORY_LIMIT", "~NODE", "~STATUS");
    for (Pod pod : pods) {
      list.row(
          pod.getCondition().getAbnormal(),
          HostTables.name(pod.getCluster(), pod.getNamespace(), pod.getName()),
          pod.hasRestartCount() ? Integer.toString(pod.getRestartCount()) : "",
          pod.hasCpuLimitCores() ? Formats.number(pod.getCpuLimitCores()) : "",
          pod.hasMemoryLimitBytes()
              ? Math.round(pod.getMemoryLimitBytes() / MEBIBYTE) + " MiB"
              : "",
          printable(pod.getNode()),
          describe(pod.getCondition()));
    }
    return list;
  }

  private static void crashLogs(List<Pod> pods, Page page) {
    List<Pod> crashed = pods.stream().filter(pod -> !pod.getCrashLogQuery().isEmpty()).toList();
    if (crashed.isEmpty()) {
      return;
    }
    page.title("log searches for the last lines of crashed containers");
    crashed.stream()
        .limit(CRASH_LOGS_MAX)
        .forEach(pod ->
            page.line(
                "since %s until %s: %s"
                    .formatted(
                        Formats.timeSeconds(pod.getCrashLogRange().getStartUnixNano()),
                        Formats.timeSeconds(pod.getCrashLogRange().getEndUnixNano()),
                        printable(pod.getCrashLogQuery()))));
    Listing.omission(CRASH_LOGS_MAX, crashed.size(), "searches").ifPresent(page::line);
  }
}
