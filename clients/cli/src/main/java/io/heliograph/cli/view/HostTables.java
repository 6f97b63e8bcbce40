package io.heliograph.cli.view;

import io.heliograph.api.v1.GetHostResponse;
import io.heliograph.api.v1.Host;
import io.heliograph.api.v1.HostSeries;
import io.heliograph.api.v1.ListHostsRequest;
import io.heliograph.api.v1.ListHostsResponse;
import io.heliograph.api.v1.UsageOrigin;
import io.heliograph.cli.text.Formats;
import io.heliograph.cli.text.Listing;
import io.heliograph.cli.text.Page;
import io.heliograph.cli.text.Table;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Tables of hosts and pods. */
public final class HostTables {

  /** The largest limit of ListHosts. */
  public static final int LIMIT_MAX = 10_000;

  /** The utilization that the UI also highlights. */
  private static final double HIGH = 0.9;

  private static final List<String> BYTE_UNITS = List.of("B", "kB", "MB", "GB", "TB", "PB");

  private HostTables() {}

  /**
   * One row per host or pod. Those with an abnormal condition or a high utilization come first,
   * unless the request has an order.
   */
  public static void list(ListHostsRequest request, ListHostsResponse response, Page page) {
    Predicate<Host> isFirst = host -> request.getOrderBy().isEmpty() && isAbnormal(host);
    page.list(
        rows(response.getHostsList(), request.getPods(), isFirst, page)
            .withTotal(response.getTotalCount()));
  }

  private static boolean isAbnormal(Host host) {
    return host.getCondition().getAbnormal()
        || host.getUsageMap().entrySet().stream()
            .anyMatch(usage -> usage.getKey().endsWith("_utilization") && usage.getValue() >= HIGH);
  }

  private static Listing rows(
      List<Host> hosts, boolean arePods, Predicate<Host> isFirst, Page page) {
    Listing list =
        new Listing(
            arePods ? "pods" : "hosts",
            arePods ? "~POD" : "~HOST",
            ">CPU",
            ">MEMORY",
            ">DISK",
            ">READ",
            ">WRITE",
            ">RECEIVE",
            ">TRANSMIT",
            "~SERVICES",
            "STATUS");
    for (Host host : hosts) {
      list.row(
          isFirst.test(host),
          name(host),
          usage(host, "cpu_cores", "cpu_utilization"),
          usage(host, "memory_bytes", "memory_utilization"),
          usage(host, "disk_bytes", "disk_utilization"),
          usage(host, "disk_read"),
          usage(host, "disk_write"),
          usage(host, "network_receive"),
          usage(host, "network_transmit"),
          Listing.names(host.getServicesList(), page),
          status(host));
    }
    return list.withOptionalLastColumn();
  }

  private static String status(Host host) {
    return Formats.printable(host.getCondition().getLabel())
        + (host.getRestartCount() > 0
            ? ", " + Formats.count(host.getRestartCount(), "restart")
            : "");
  }

  /** Prints one host: its services, its measures over the range, and its pods. */
  public static void details(GetHostResponse response, Page page) {
    Host host = response.getHost();
    page.title(host.getPod() ? "pod" : "host");
    page.line(name(host) + " at " + Formats.timeSeconds(response.getTimeUnixNano()));
    if (host.hasCondition()) {
      page.line("status: " + PodTables.describe(host.getCondition()));
    }
    if (host.hasRestartCount()) {
      page.line("restarts: " + host.getRestartCount());
    }
    if (!host.getNode().isEmpty()) {
      page.line("node: " + Formats.printable(host.getNode()));
    }
    page.line("services: " + listed(host.getServicesList()));
    page.line("metrics from: " + listed(host.getSourcesList()));
    for (Host other : response.getSameNameList()) {
      page.line(
          "same name: "
              + name(other)
              + (other.getNode().isEmpty() ? "" : " on " + Formats.printable(other.getNode())));
    }
    if (response.getSeriesCount() > 0) {
      page.title("usage");
      page.table(measures(response));
      new TreeMap<>(host.getOriginsMap())
          .forEach((measure, origin) -> {
            if (!origin.getUncertainty().isEmpty()) {
              page.line(Formats.printable(measure + ": " + origin.getUncertainty()));
            }
          });
    }
    if (response.getPodsCount() > 0) {
      page.title("pods");
      page.list(rows(response.getPodsList(), true, HostTables::isAbnormal, page));
    }
  }

  private static Table measures(GetHostResponse response) {
    Table table = new Table("MEASURE", ">VALUE", ">MEAN", ">MAX", "~FROM");
    for (HostSeries series : response.getSeriesList()) {
      String measure = series.getMeasure();
      DoubleSummaryStatistics range =
          series.getValuesList().stream()
              .mapToDouble(Double::doubleValue)
              .filter(Double::isFinite)
              .summaryStatistics();
      table.row(
          Formats.printable(measure),
          usage(response.getHost(), measure),
          format(measure, range.getAverage()),
          format(measure, range.getMax()),
          from(origin(response.getHost(), measure)));
    }
    return table;
  }

  private static String name(Host host) {
    return name(host.getCluster(), host.getNamespace(), host.getName());
  }

  /** Such as {@code shop/cart-0 (eu-1)}. */
  static String name(String cluster, String namespace, String name) {
    return Formats.printable(
        (namespace.isEmpty() ? "" : namespace + "/")
            + name
            + (cluster.isEmpty() ? "" : " (" + cluster + ")"));
  }

  private static UsageOrigin origin(Host host, String measure) {
    return host.getOriginsOrDefault(measure, UsageOrigin.getDefaultInstance());
  }

  private static String from(UsageOrigin origin) {
    String devices = String.join(", ", origin.getDevicesList());
    return Formats.printable(origin.getReporter() + (devices.isEmpty() ? "" : ": " + devices));
  }

  private static String listed(List<String> names) {
    return names.isEmpty() ? "none" : Formats.printable(String.join(", ", names));
  }

  private static String usage(Host host, String... measures) {
    return Stream.of(measures)
        .filter(host::containsUsage)
        .map(measure ->
            format(measure, host.getUsageOrThrow(measure))
                + (origin(host, measure).getUncertainty().isEmpty() ? "" : "?"))
        .collect(Collectors.joining(", "));
  }

  private static String format(String measure, double value) {
    if (measure.endsWith("_utilization")) {
      return String.format(Locale.ROOT, "%.1f%%", 100 * value);
    }
    if (measure.endsWith("_cores")) {
      return String.format(Locale.ROOT, "%.2f cores", value);
    }
    int unit = Math.clamp((long) (Math.log10(value) / 3), 0, BYTE_UNITS.size() - 1);
    return String.format(
        Locale.ROOT,
        unit == 0 ? "%.0f %s%s" : "%.1f %s%s",
        value / Math.pow(1000, unit),
        BYTE_UNITS.get(unit),
        measure.endsWith("_bytes") ? "" : "/s");
  }
}
