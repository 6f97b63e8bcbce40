package io.heliograph.cli.slo;

import io.heliograph.api.v1.DocumentKey;
import io.heliograph.api.v1.PreviewSloRequest;
import io.heliograph.api.v1.PreviewSloResponse;
import io.heliograph.api.v1.PutDocumentRequest;
import io.heliograph.api.v1.Slo;
import io.heliograph.api.v1.SloInterval;
import io.heliograph.api.v1.SloRatio;
import io.heliograph.api.v1.SloRequests;
import io.heliograph.api.v1.SloWindow;
import io.heliograph.cli.document.Author;
import io.heliograph.cli.option.DurationConverter;
import io.heliograph.cli.option.Environment;
import io.heliograph.cli.option.ExitStatus;
import io.heliograph.cli.option.ServerCommand;
import io.heliograph.cli.text.Json;
import io.heliograph.cli.view.SloView;
import io.heliograph.client.HeliographClient;
import java.time.Duration;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code heliograph slos create NAME}. */
@Command(
    name = "create",
    description =
        "Creates an SLO for a service's requests, for an interval, or from two PromQL expressions.")
final class CreateSloCommand extends ServerCommand {

  @Mixin private final Author author = new Author();

  @Parameters(paramLabel = "NAME", description = "name of the SLO, such as checkout-latency")
  private String name = "";

  @Option(names = "--title", paramLabel = "TEXT", description = "display name (default: NAME)")
  private String title = "";

  @Option(
      names = "--target",
      paramLabel = "PERCENT",
      required = true,
      description = "percentage of good events, such as 99.9")
  private double targetPercent;

  @Option(names = "--service", paramLabel = "NAME", description = "service of the requests")
  private String service = "";

  @Option(
      names = "--team",
      paramLabel = "NAME",
      description = "owner (default: a member's team that has the service)")
  private String team = "";

  @Option(names = "--operation", paramLabel = "NAME", description = "span name (default: all)")
  private String operation = "";

  @Option(
      names = "--kind",
      paramLabel = "KIND",
      description = "span kind of the requests (default: server and consumer)")
  private String kind = "";

  @Option(names = "--environment", paramLabel = "NAME", description = "environment (default: all)")
  private String deployment = "";

  @Option(
      names = "--latency",
      paramLabel = "TIME",
      converter = DurationConverter.class,
      description =
          "slower requests or intervals are bad, such as 256ms (default: failed requests are bad)")
  private Duration latency = Duration.ZERO;

  @Option(
      names = "--from-point",
      paramLabel = "POINT",
      description = "first point of an interval, such as 'end({ name = \"tick\" })'")
  private String fromPoint = "";

  @Option(names = "--to-point", paramLabel = "POINT", description = "second point of an interval")
  private String toPoint = "";

  @Option(names = "--incomplete-is-bad", description = "a first point without a second is bad")
  private boolean isIncompleteBad;

  @Option(names = "--good", paramLabel = "PROMQL", description = "counter of good events")
  private String good = "";

  @Option(names = "--bad", paramLabel = "PROMQL", description = "counter of bad events")
  private String bad = "";

  @Option(names = "--total", paramLabel = "PROMQL", description = "counter of all events")
  private String total = "";

  @Option(
      names = "--window",
      paramLabel = "TIME",
      description = "length of the window (default: 30d, or 1M for one calendar month)")
  private String window = "";

  @Option(names = "--calendar", description = "use calendar periods instead of a rolling window")
  private boolean isCalendar;

  @Option(names = "--time-zone", paramLabel = "ZONE", description = "time zone of the calendar")
  private String timeZone = "";

  @Option(names = "--preview", description = "evaluate the SLO on past data without saving it")
  private boolean isPreview;

  CreateSloCommand(Environment environment) {
    super(environment);
  }

  @Override
  public Integer call() {
    Slo given = slo();
    try (HeliographClient client = server.connect(author.name())) {
      Slo slo = SloNamespace.add(given, client);
      PreviewSloResponse preview =
          client.sloService().previewSlo(PreviewSloRequest.newBuilder().setSlo(slo).build());
      if (!isPreview) {
        var _ =
            client
                .documentService()
                .putDocument(
                    PutDocumentRequest.newBuilder()
                        .setKey(DocumentKey.newBuilder().setKind("slo").setName(name))
                        .setJson(Json.of(slo))
                        .build());
      }
      output.print(List.of(preview), page -> SloView.print(preview.getReport(), page));
      output.notices().print(isPreview ? "preview only; nothing was saved" : "created slo/" + name);
      return ExitStatus.FOUND;
    }
  }

  private Slo slo() {
    Slo.Builder slo =
        Slo.newBuilder()
            .setTitle(title.isEmpty() ? name : title)
            .setService(service)
            .setEnvironment(deployment)
            .setTargetPercent(targetPercent)
            .setWindow(
                SloWindow.newBuilder()
                    .setDuration(window)
                    .setCalendar(isCalendar)
                    .setTimeZone(timeZone));
    if (!team.isEmpty()) {
      slo.setTeam(team);
    }
    if (!(fromPoint + toPoint).isEmpty() || isIncompleteBad) {
      return slo.setInterval(interval()).build();
    }
    SloRequests requests =
        SloRequests.newBuilder()
            .setOperation(operation)
            .setSpanKind(kind)
            .setLatencyThresholdNanos(latency.toNanos())
            .build();
    if ((good + bad + total).isEmpty()) {
      return slo.setRequests(requests).build();
    }
    if (good.isEmpty() == bad.isEmpty() || !requests.equals(SloRequests.getDefaultInstance())) {
      throw rejection(
          "--total requires either --good or --bad, and excludes --operation, --kind and --latency");
    }
    SloRatio.Builder ratio = SloRatio.newBuilder().setTotal(total);
    return slo.setRatio(good.isEmpty() ? ratio.setBad(bad) : ratio.setGood(good)).build();
  }

  private SloInterval interval() {
    if (fromPoint.isEmpty()
        || toPoint.isEmpty()
        || latency.isZero()
        || !(good + bad + total + operation + kind).isEmpty()) {
      throw rejection(
          "an interval requires --from-point, --to-point and --latency, and excludes --operation, --kind, --good, --bad and --total");
    }
    return SloInterval.newBuilder()
        .setFrom(fromPoint)
        .setTo(toPoint)
        .setThresholdNanos(latency.toNanos())
        .setIncompleteIsBad(isIncompleteBad)
        .build();
  }
}
