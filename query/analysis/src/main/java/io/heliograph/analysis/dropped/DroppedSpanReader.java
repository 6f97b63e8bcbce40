package io.heliograph.analysis.dropped;

import io.heliograph.api.v1.DroppedSpans;
import io.heliograph.api.v1.QueriedSeries;
import io.heliograph.api.v1.QueryRequest;
import io.heliograph.api.v1.QueryResponse;
import io.heliograph.base.tenant.ServiceId;
import io.heliograph.base.tenant.ServiceNames;
import io.heliograph.base.warning.Warning;
import io.heliograph.query.call.ApiWarnings;
import io.heliograph.query.call.Call;
import io.heliograph.syntax.Literals;
import io.heliograph.wire.Convention;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Counts the spans that the SDKs of services have lost. Pages, the command line and SLOs all get
 * their figures here. Confined to the call's thread.
 *
 * <p>Example: a processor has handled 10,000 spans, and dropped 400 of them because its queue was
 * full. The exporter got the other 9,600, and failed to send 100. So 500 spans are lost, or 5%.
 */
public final class DroppedSpanReader {

  public static final Comparator<DroppedSpans> LARGEST_FIRST =
      Comparator.comparingDouble(DroppedSpans::getRatio)
          .reversed()
          .thenComparing(DroppedSpans::getService);

  /** An SDK reports a loss with its next export of metrics, by default within this time. */
  private static final long EXPORT_INTERVAL_MILLIS = Duration.ofMinutes(1).toMillis();

  private static final long ALERT_RANGE_SECONDS = Duration.ofMinutes(5).toSeconds();
  private static final long NANOS_PER_MILLI = 1_000_000;
  private static final String SERVICE = "service_name, service_namespace";
  private static final String BY =
      SERVICE + ", " + String.join(", ", Convention.ENVIRONMENT.labels());

  private final BiFunction<Call, QueryRequest, QueryResponse> promql;
  private final Call call;
  private final String service;
  private final String environment;
  private final Set<Warning> warnings = new LinkedHashSet<>();

  /** The spans of one service at each stage. */
  private record Counts(double processor, double exporter) {
    static final Counts NONE = new Counts(0, 0);

    Counts plus(Counts other) {
      return new Counts(processor + other.processor, exporter + other.exporter);
    }
  }

  /**
   * @param service empty for all services
   * @param environment empty for all environments
   */
  public DroppedSpanReader(
      BiFunction<Call, QueryRequest, QueryResponse> promql,
      Call call,
      String service,
      String environment) {
    this.promql = promql;
    // These ranges are not requested again, so they must not displace cached results.
    this.call = new Call(call.scope(), call.budget(), false, call.shards());
    this.service = service;
    this.environment = environment;
  }

  /** The services that have lost spans in a range, the largest share first. */
  public List<DroppedSpans> read(long startUnixMillis, long endUnixMillis) {
    long end = Math.min(endUnixMillis + EXPORT_INTERVAL_MILLIS, Long.MAX_VALUE / NANOS_PER_MILLI);
    Map<ServiceId, Counts> lost = count(true, startUnixMillis, end);
    if (lost.isEmpty()) {
      return List.of();
    }
    Map<ServiceId, Counts> all = count(false, startUnixMillis, end);
    ServiceNames names = call.scope().services().visibleNames();
    return lost.entrySet().stream()
        .map(one ->
            message(
                    names.nameOf(one.getKey()),
                    one.getValue(),
                    all.getOrDefault(one.getKey(), Counts.NONE))
                .setQuery(alertQuery(one.getKey()))
                .build())
        .sorted(LARGEST_FIRST)
        .toList();
  }

  /** The reasons why the counts may be incomplete. */
  List<Warning> warnings() {
    return List.copyOf(warnings);
  }

  private Map<ServiceId, Counts> count(boolean isLost, long start, long end) {
    String names =
        Stream.concat(
                Stream.of(service), ServiceId.ofQualified(service).stream().map(ServiceId::name))
            .map(name -> name.replaceAll("[\\\\.*+?^$|()\\[\\]{}]", "\\\\$0"))
            .collect(Collectors.joining("|"));
    String matcher = service.isEmpty() ? "" : "service_name=~" + Literals.quoted(names);
    QueryRequest request =
        QueryRequest.newBuilder()
            .setQuery(byStage(isLost, BY, matcher, Math.ceilDiv(end - start, 1_000)))
            .setStartUnixNano(end * NANOS_PER_MILLI)
            .build();
    long reservedBytes = call.budget().reservedBytes();
    QueryResponse response = promql.apply(call, request);
    warnings.addAll(ApiWarnings.of(response));
    Map<ServiceId, Counts> counts = new HashMap<>();
    for (QueriedSeries series : response.getSeriesList()) {
      ServiceId id =
          new ServiceId(
              series.getLabelsOrDefault("service_namespace", ""),
              series.getLabelsOrDefault("service_name", ""));
      double spans = series.getValuesCount() == 0 ? 0 : series.getValues(0);
      if (spans >= 1 && Double.isFinite(spans) && isSelected(id, series)) {
        boolean isOfProcessor =
            series.getLabelsOrDefault("stage", "").equals(label(SdkStage.PROCESSOR));
        counts.merge(id, isOfProcessor ? new Counts(spans, 0) : new Counts(0, spans), Counts::plus);
      }
    }
    call.budget().releaseAbove(reservedBytes);
    return counts;
  }

  private boolean isSelected(ServiceId id, QueriedSeries series) {
    String own =
        Stream.of(Convention.ENVIRONMENT.labels())
            .map(label -> series.getLabelsOrDefault(label, ""))
            .filter(name -> !name.isEmpty())
            .findFirst()
            .orElse("");
    return !id.name().isEmpty()
        && (service.isEmpty() || id.isSelectedBy(service))
        && (environment.isEmpty() || environment.equals(own));
  }

  private static String byStage(boolean isLost, String by, String matcher, long rangeSeconds) {
    return Stream.of(SdkStage.values())
        .map(stage ->
            "label_replace(sum by (%s) (%s), \"stage\", \"%s\", \"\", \"\")"
                .formatted(by, stage.increase(isLost, by, matcher, rangeSeconds), label(stage)))
        .collect(Collectors.joining(" or "));
  }

  private static String label(SdkStage stage) {
    return stage.name().toLowerCase(Locale.ROOT);
  }

  private static String alertQuery(ServiceId id) {
    String matcher =
        "service_name=%s, service_namespace=%s"
            .formatted(Literals.quoted(id.name()), Literals.quoted(id.namespace()));
    return "sum by (%s) (%s)"
        .formatted(SERVICE, byStage(true, SERVICE, matcher, ALERT_RANGE_SECONDS));
  }

  /**
   * An SDK may count only one stage, and Java's older counter of the processor omits the spans
   * whose export has failed. The larger of the two totals is therefore the right one.
   */
  private static DroppedSpans.Builder message(String name, Counts lost, Counts all) {
    double sum = lost.processor + lost.exporter;
    double ratio = sum / Math.max(sum, Math.max(all.processor, lost.processor + all.exporter));
    String share = ratio < 0.001 ? "under 0.1" : String.format(Locale.ROOT, "%.1f", 100 * ratio);
    String queue =
        lost.processor == 0
            ? ""
            : "Its span processor dropped spans: raise OTEL_BSP_MAX_QUEUE_SIZE, or sample. ";
    String export =
        lost.exporter == 0
            ? ""
            : "Exports failed: check the service's log, and its connection to the Collector or this server.";
    return DroppedSpans.newBuilder()
        .setService(name)
        .setDroppedCount(Math.round(lost.processor))
        .setFailedCount(Math.round(lost.exporter))
        .setRatio(ratio)
        .setSummary(
            String.format(
                Locale.ROOT,
                "The SDK of %s lost %,d of its spans (%s%%) before they reached the server.",
                name,
                Math.round(sum),
                share))
        .setAdvice((queue + export).strip());
  }
}
