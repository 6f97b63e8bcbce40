package io.heliograph.cli.tool;

import io.heliograph.api.v1.GetHostRequest;
import io.heliograph.api.v1.GetHostResponse;
import io.heliograph.api.v1.Host;
import io.heliograph.api.v1.HostServiceGrpc;
import io.heliograph.api.v1.ListHostsRequest;
import io.heliograph.api.v1.ListHostsResponse;
import io.heliograph.api.v1.ListPodsRequest;
import io.heliograph.api.v1.ListPodsResponse;
import io.heliograph.api.v1.PodServiceGrpc;
import io.heliograph.api.v1.TimeRange;
import io.heliograph.cli.view.HostTables;
import io.heliograph.cli.view.PodTables;
import io.heliograph.client.HeliographClient;
import java.util.List;
import java.util.Map;

/** The tools for hosts and pods. */
record HostTools(HeliographClient client, Links links) {

  List<Tool> all() {
    return List.of(
        new Tool(
            "list_hosts",
            "List hosts and pods",
            """
            Lists hosts or Kubernetes pods, busiest first, with their services and their CPU, \
            memory, disk and network usage at the end of the time range. With name: shows one, \
            with the mean and maximum over the range. To see the host of a span or log record at \
            that moment, pass its k8s.pod.name or host.name, and its time as until. A value \
            with ? is uncertain, and the details say why.\
            """,
            new Schema(ListHostsRequest.getDescriptor(), GetHostRequest.getDescriptor())
                .choice("of", "hosts (default) or pods.", "hosts", "pods")
                .field("name", "Only this host or pod, in detail.")
                .field("namespace")
                .field("cluster")
                .field("service")
                .renamedField(
                    "sort",
                    "order_by",
                    "A measure such as memory_bytes or disk_utilization. Default: nearly full ones, then by CPU.")
                .field("environment")
                .filter()
                .range("1h")
                .limit(50, 1_000, "Hosts or pods."),
            this::respond),
        new Tool(
            "list_pods",
            "Show a service's pods",
            """
            Shows why a service in Kubernetes is down or short of replicas: its pods with their \
            status (such as a crash loop, OOM kill, failed image pull or lost node), restarts and \
            limits, its recent events, and log searches for crashed containers.\
            """,
            new Schema(ListPodsRequest.getDescriptor())
                .requiredField("service", "A service, or a workload without telemetry.")
                .field("environment")
                .text("until", "The time of the statuses: 15m (ago) or RFC 3339. Default: now.")
                .limit(20, 1_000, "Pods."),
            this::listPods));
  }

  private void listPods(ToolArguments arguments, BoundedPage page) {
    ListPodsRequest request =
        arguments
            .fill(ListPodsRequest.newBuilder())
            .setEndUnixNano(arguments.openRange().getEndUnixNano())
            .setLimit(PodTables.LIMIT_MAX)
            .build();
    ListPodsResponse response = client.stub(PodServiceGrpc::newBlockingStub).listPods(request);
    PodTables.print(response, page);
  }

  private void respond(ToolArguments arguments, BoundedPage page) {
    boolean listsPods = arguments.text("of").equals("pods");
    if (arguments.text("name").isEmpty()) {
      list(
          arguments
              .fill(ListHostsRequest.newBuilder())
              .setPods(listsPods)
              .setLimit(HostTables.LIMIT_MAX)
              .build(),
          page);
    } else {
      show(arguments.fill(GetHostRequest.newBuilder()).setPod(listsPods).build(), page);
    }
  }

  private void list(ListHostsRequest request, BoundedPage page) {
    ListHostsResponse response = client.stub(HostServiceGrpc::newBlockingStub).listHosts(request);
    HostTables.list(request, response, page);
    page.note(link(Host.newBuilder().setPod(request.getPods()).build(), request.getRange()));
  }

  private void show(GetHostRequest request, BoundedPage page) {
    GetHostResponse response = client.stub(HostServiceGrpc::newBlockingStub).getHost(request);
    HostTables.details(response, page);
    page.note(link(response.getHost(), request.getRange()));
  }

  /** A host without a name stands for the list. */
  private String link(Host host, TimeRange range) {
    Map<String, String> values = Links.range(range);
    values.put("view", host.getPod() ? "pods" : "");
    values.put("cluster", host.getCluster());
    values.put("namespace", host.getNamespace());
    values.put("name", host.getName());
    return "in the browser: " + links.link("/hosts", values);
  }
}
