package io.heliograph.cli.tool;

import io.heliograph.api.v1.GetHostRequest;
import io.heliograph.api.v1.GetHostResponse;
import io.heliograph.api.v1.ListHostsRequest;
import io.heliograph.api.v1.ListHostsResponse;
import io.heliograph.api.v1.TimeRange;
import io.heliograph.cli.view.HostTables;
import io.heliograph.client.HeliographClient;
import java.time.Duration;
import java.util.List;

/** The tool for hosts and pods. */
record HostTools(HeliographClient client, Links links) {

  private static final int HOSTS_DEFAULT = 50;
  private static final int HOSTS_MAX = 1_000;

  List<Tool> all() {
    return List.of(
        new Tool(
            "list_hosts",
            "List hosts and pods",
            """
            Lists hosts or Kubernetes pods, busiest first, with their services and their CPU, \
            memory, disk and network usage at the end of the time range. With name: shows one, \
            with the mean and maximum over the range. To see the host of a span or log record at \
            that moment, pass its k8s.pod.name or host.name, and its time as until.\
            """,
            new Schema()
                .choice("of", "hosts (default) or pods.", "hosts", "pods")
                .text("name", "Only this host or pod, in detail.")
                .text("namespace", "The namespace of the named pod.")
                .text("service", "Only the hosts or pods that run this service.")
                .text("sort", "A measure such as memory_bytes or disk_utilization. Default: CPU.")
                .text("environment", "Excludes other deployment environments.")
                .range("1h")
                .count("limit", HOSTS_DEFAULT, HOSTS_MAX, "Hosts or pods.")
                .build(),
            this::respond));
  }

  private void respond(ToolArguments arguments, BoundedPage page) {
    TimeRange range = arguments.range(Duration.ofHours(1));
    boolean listsPods = arguments.text("of").equals("pods");
    if (arguments.text("name").isEmpty()) {
      list(arguments, range, listsPods, page);
    } else {
      show(arguments, range, listsPods, page);
    }
  }

  private void list(ToolArguments arguments, TimeRange range, boolean listsPods, BoundedPage page) {
    ListHostsResponse response =
        client.hosts(
            ListHostsRequest.newBuilder()
                .setRange(range)
                .setPods(listsPods)
                .setService(arguments.text("service"))
                .setOrderBy(arguments.text("sort"))
                .setEnvironment(arguments.text("environment"))
                .setLimit(arguments.count("limit", HOSTS_DEFAULT, HOSTS_MAX))
                .build());
    page.table(HostTables.list(response.getHostsList(), listsPods));
    page.note("showing %s of %s".formatted(response.getHostsCount(), response.getTotalCount()));
    page.incomplete(response.getStatistics());
    page.note("in the browser: " + links.hosts(listsPods, range));
  }

  private void show(ToolArguments arguments, TimeRange range, boolean listsPods, BoundedPage page) {
    GetHostResponse response =
        client.host(
            GetHostRequest.newBuilder()
                .setName(arguments.text("name"))
                .setNamespace(arguments.text("namespace"))
                .setPod(listsPods)
                .setRange(range)
                .setEnvironment(arguments.text("environment"))
                .build());
    HostTables.details(response, page);
    page.incomplete(response.getStatistics());
    page.note("in the browser: " + links.host(response.getHost(), range));
  }
}
