package io.heliograph.incidents.work;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.heliograph.alerting.query.ExpressionLink;
import io.heliograph.api.v1.IncidentPin;
import io.heliograph.api.v1.LogBatch;
import io.heliograph.api.v1.LogEntry;
import io.heliograph.api.v1.PinnedChart;
import io.heliograph.api.v1.TimelineEntry;
import io.heliograph.base.file.StorageException;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.base.text.ShortText;
import io.heliograph.query.call.ApiErrors;
import io.heliograph.query.call.Call;
import io.heliograph.query.feature.QueryContext;
import io.heliograph.query.log.LogContexts;
import io.heliograph.query.log.LogMessages;
import io.heliograph.query.promql.AttributeNaming;
import io.heliograph.query.trace.TraceIdText;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.budget.SearchBudgetExceededException;
import io.heliograph.tracestore.search.TraceSummary;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * Reads the telemetry that pins refer to, in the caller's scope. A pin has no copy of it, so a
 * deletion needs no knowledge of pins. Thread-safe.
 */
record Pins(QueryContext context) {
  /** For all pins of a timeline, which takes no query slot. */
  private static final Duration TIMEOUT = Duration.ofSeconds(3);

  private static final int TITLE_LENGTH_MAX = 200;
  private static final int EXPRESSION_LENGTH_MAX = 4_000;
  private static final int SUMMARY_LENGTH_MAX = 300;
  private static final long LOG_MARGIN_NANOS = Duration.ofSeconds(5).toNanos();

  private static final Map<String, String> CHART_PAGES =
      Map.of(
          "promql", ExpressionLink.metrics(""),
          "logql", "/logs?lang=logql&q=",
          "traceql", "/traces?lang=traceql&q=");

  private record Found(IncidentPin.Builder pin, String link) {}

  /** The pin to store for that of a request. */
  IncidentPin checked(TenantScope scope, IncidentPin given) {
    if (List.of(!given.getTraceId().isEmpty(), !given.getLogId().isEmpty(), given.hasChart())
            .stream()
            .filter(isSet -> isSet)
            .count()
        != 1) {
      throw ApiErrors.invalid("pin", "not one subject (expected: trace_id, log_id or chart)");
    }
    IncidentPin.Builder pin =
        given.toBuilder()
            .clearUnavailable()
            .setTitle(UserText.line("pin.title", given.getTitle(), TITLE_LENGTH_MAX));
    if (given.hasChart()) {
      pin.setChart(checked(given.getChart()));
    }
    try (SearchBudget budget = context.backgroundBudgets().begin(() -> false)) {
      return find(new Call(scope, budget), pin).pin.clearSummary().build();
    }
  }

  private static PinnedChart checked(PinnedChart chart) {
    String language = chart.getLanguage().isEmpty() ? "promql" : chart.getLanguage();
    if (!CHART_PAGES.containsKey(language)) {
      throw ApiErrors.invalid("pin.chart.language", "unknown (expected: promql, logql or traceql)");
    }
    long start = chart.getRange().getStartUnixNano();
    if (start <= 0 || chart.getRange().getEndUnixNano() <= start) {
      throw ApiErrors.invalid("pin.chart.range", "invalid (expected: a start and a later end)");
    }
    return chart.toBuilder()
        .setLanguage(language)
        .setExpression(
            UserText.lines("pin.chart.expression", chart.getExpression(), EXPRESSION_LENGTH_MAX))
        .build();
  }

  static boolean isSame(IncidentPin one, IncidentPin other) {
    return one.getTraceId().equals(other.getTraceId())
        && one.getLogId().equals(other.getLogId())
        && one.getChart().equals(other.getChart());
  }

  /** Completes the entries of pins. */
  void describe(TenantScope scope, List<TimelineEntry.Builder> entries) {
    try (SearchBudget budget = context.backgroundBudgets().limitedTo(TIMEOUT).begin(() -> false)) {
      for (TimelineEntry.Builder entry : entries) {
        IncidentPin stored = entry.getPin();
        Found found = findOrMark(new Call(scope, budget), stored);
        String subject =
            stored.hasChart() ? "chart" : stored.getLogId().isEmpty() ? "trace" : "log record";
        String title = stored.getTitle().isEmpty() ? "" : stored.getTitle() + " — ";
        entry
            .setPin(found.pin)
            .setLink(found.link)
            .setText("pinned a " + subject + ": " + title + found.pin.getSummary());
      }
    }
  }

  private Found findOrMark(Call call, IncidentPin stored) {
    try {
      return find(call, stored.toBuilder());
    } catch (StatusRuntimeException | SearchBudgetExceededException | StorageException e) {
      boolean isGone = Status.fromThrowable(e).getCode() == Status.Code.NOT_FOUND;
      String gone = call.scope().isAll() ? "expired or deleted" : "not in your scope, or gone";
      IncidentPin.Builder pin =
          call.scope().isAll()
              ? stored.toBuilder()
              : IncidentPin.newBuilder().setTitle(stored.getTitle());
      return new Found(
          pin.setUnavailable(true).setSummary(isGone ? gone : "could not be read"), "");
    }
  }

  private Found find(Call call, IncidentPin.Builder pin) {
    if (pin.hasChart()) {
      PinnedChart chart = pin.getChart();
      long start = chart.getRange().getStartUnixNano();
      return new Found(
          pin.setTimeUnixNano(start).setSummary(summary(chart.getExpression())),
          Links.during(
              CHART_PAGES.get(chart.getLanguage()) + ExpressionLink.escaped(chart.getExpression()),
              start,
              chart.getRange().getEndUnixNano()));
    }
    if (!pin.getLogId().isEmpty()) {
      return findRecord(call, pin);
    }
    TraceSummary trace =
        TraceIdText.summary(context.traces(), call, "pin.trace_id", pin.getTraceId());
    return new Found(
        pin.setTraceId(trace.traceId().toString())
            .setTimeUnixNano(trace.startUnixNanos())
            .setSummary(summary(trace.rootService() + ": " + trace.rootOperation())),
        Links.trace(pin.getTraceId()));
  }

  private Found findRecord(Call call, IncidentPin.Builder pin) {
    var found = LogContexts.find(context.logs(), call, pin.getLogId(), 1, 1);
    LogBatch batch = LogMessages.batch(found.batch(), call.budget());
    LogEntry record = batch.getEntries(found.position());
    String service =
        batch.getResources(record.getResourceIndex()).getResource().getAttributesList().stream()
            .filter(one -> one.getKey().equals("service.name"))
            .map(one -> one.getValue().getStringValue())
            .findFirst()
            .orElse("");
    String message =
        record.getSummary().isEmpty()
            ? AttributeNaming.text(record.getBody())
            : record.getSummary();
    long time = record.getOrderUnixNano();
    return new Found(
        pin.setTraceId(record.getTraceId())
            .setTimeUnixNano(time)
            .setSummary(summary(service.isEmpty() ? message : service + ": " + message)),
        Links.during(Links.logs(service), time - LOG_MARGIN_NANOS, time + LOG_MARGIN_NANOS));
  }

  private static String summary(String text) {
    return ShortText.of(UserText.flattened(text), SUMMARY_LENGTH_MAX - 1);
  }
}
