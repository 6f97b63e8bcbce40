package io.heliograph.alertingruntime.rules;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.heliograph.alerting.document.UserRule;
import io.heliograph.alerting.evaluation.AlertListener;
import io.heliograph.alerting.evaluation.DataWatermark;
import io.heliograph.alerting.evaluation.GroupEvaluation;
import io.heliograph.alerting.evaluation.GroupStatus;
import io.heliograph.alerting.evaluation.ResultWriter;
import io.heliograph.alerting.evaluation.RulePorts;
import io.heliograph.alerting.evaluation.RuleSample;
import io.heliograph.alerting.evaluation.RuleSettings;
import io.heliograph.alerting.query.VectorSample;
import io.heliograph.alerting.rulefile.RuleGroup;
import io.heliograph.analysis.clock.ClockOffsets;
import io.heliograph.api.v1.AlertRule;
import io.heliograph.api.v1.AlertThreshold;
import io.heliograph.api.v1.PreviewRuleResponse;
import io.heliograph.base.log.LogPosition;
import io.heliograph.base.process.MemoryBudget;
import io.heliograph.base.process.StateMemory;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.ingestlog.LogConsumer;
import io.heliograph.ingestlog.LogEntry;
import io.heliograph.ingestlog.Signal;
import io.heliograph.logindex.LogIndex;
import io.heliograph.logindex.LogIndexConfig;
import io.heliograph.metricstore.MetricStore;
import io.heliograph.metricstore.MetricStoreConfig;
import io.heliograph.profilestore.ProfileStore;
import io.heliograph.profilestore.ProfileStoreConfig;
import io.heliograph.query.alert.AlertQueries;
import io.heliograph.query.call.Budgets;
import io.heliograph.query.call.Call;
import io.heliograph.query.shard.Shards;
import io.heliograph.receiver.prometheus.SeriesRequest;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.engine.stripe.PageStoreEnvironment;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.testkit.VirtualClock;
import io.heliograph.tracestore.TraceStore;
import io.heliograph.tracestore.TraceStoreConfig;
import io.opentelemetry.proto.collector.logs.v1.ExportLogsServiceRequest;
import io.opentelemetry.proto.collector.metrics.v1.ExportMetricsServiceRequest;
import io.opentelemetry.proto.collector.trace.v1.ExportTraceServiceRequest;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.resource.v1.Resource;
import io.opentelemetry.proto.trace.v1.Span;
import java.io.IOException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;

/** Rules over real stores and a virtual clock. Times are seconds since {@link #START}. */
final class RuleFixture implements ResultWriter, AutoCloseable {

  static final Instant START = Instant.parse("2026-03-03T00:00:00Z");

  static final String TENANT = "default";
  private static final long NANOS = 1_000_000_000;
  private static final long MEMORY_BYTES = 256L << 20;

  private final VirtualClock clock = new VirtualClock(START);
  final StateMemory state = new StateMemory(new MemoryBudget(1L << 40), 1L << 40);
  final BaselineQuota baselines = new BaselineQuota(1_000, state.newPart(), clock);
  private final MemoryBudget memory = new MemoryBudget(MEMORY_BYTES);
  private final Budgets budgets;
  private final List<RuleSample> written = new ArrayList<>();
  private final TraceStore traces;
  private final LogIndex logs;
  private final ProfileStore profiles;
  private final MetricStore metrics;
  private final Shards shards;
  private final AlertQueries queries;
  private final ClockOffsets clocks;
  private final List<RuleGroup> started = new ArrayList<>();
  private final AtomicReference<Set<String>> recordedCounts = new AtomicReference<>(Set.of());
  private long frames;
  private long upgradedAt;
  private int groupsMax = KnownGroups.GROUPS_MAX;

  RuleFixture(Path directory) throws IOException {
    this(directory, Long.MAX_VALUE);
  }

  /**
   * @param maxRows the row limit of each query
   */
  RuleFixture(Path directory, long maxRows) throws IOException {
    budgets =
        new Budgets(
            new SearchBudget.Limits(Duration.ofMinutes(1), Long.MAX_VALUE, maxRows, MEMORY_BYTES),
            memory,
            () -> 0,
            SearchBudget.THREAD_EACH);
    PageStoreEnvironment pages =
        PageStoreEnvironment.onConsumerThread(clock, clock::nanoTime, memory, Runnable::run, 1);
    traces =
        TraceStore.open(
            TraceStoreConfig.DEFAULT, Files.createDirectory(directory.resolve("t")), pages);
    logs =
        LogIndex.open(LogIndexConfig.DEFAULT, Files.createDirectory(directory.resolve("l")), pages);
    metrics = MetricStore.open(MetricStoreConfig.DEFAULT, directory.resolve("m"), clock);
    profiles = ProfileStore.open(ProfileStoreConfig.DEFAULT, directory.resolve("p"), pages);
    shards = Shards.single(traces, logs, metrics, profiles);
    queries = new AlertQueries(shards, clock);
    clocks = new ClockOffsets(shards, clock);
  }

  static AlertRule.Builder above(
      String language, String query, double value, long intervalSeconds) {
    return AlertRule.newBuilder()
        .setTitle("Test")
        .setLanguage(language)
        .setExpression(query)
        .setIntervalNanos(intervalSeconds * NANOS)
        .setThreshold(
            AlertThreshold.newBuilder().setSide(AlertThreshold.Side.SIDE_ABOVE).setValue(value));
  }

  static AlertRule.Builder below(
      String language, String query, double value, long intervalSeconds) {
    AlertRule.Builder rule = above(language, query, value, intervalSeconds);
    rule.getThresholdBuilder().setSide(AlertThreshold.Side.SIDE_BELOW);
    return rule;
  }

  /** Sets the limit on known groups for the rules that start afterwards. */
  void limitGroups(int max) {
    groupsMax = max;
  }

  /** Tells the rules that start afterwards when an earlier release has stopped. */
  void upgradedAt(long seconds) {
    upgradedAt = START.plusSeconds(seconds).toEpochMilli();
  }

  /** A live rule. */
  final class Live {

    private final GroupEvaluation group;

    private Live(GroupEvaluation group) {
      this.group = group;
    }

    /** Evaluates the rule now, and returns its active alerts, such as {@code firing a=b 2.0}. */
    List<String> evaluate(Live... others) {
      group.evaluate(clock.millis(), Set.of(), Stream.of(others).map(Live::status).toList());
      return group.status().rules().getFirst().activeAlerts().stream()
          .map(alert -> {
            StringBuilder text = new StringBuilder(alert.phase().text());
            alert
                .labels()
                .without(List.of("alertname"))
                .toMap()
                .forEach((name, value) -> text.append(" " + name + "=" + value));
            return text + " " + alert.value();
          })
          .toList();
    }

    GroupStatus status() {
      return group.status();
    }

    /** Continues as after an edit of the rule, which keeps only its alerts. */
    Live replacedBy(AlertRule.Builder rule) {
      Live next = start(rule);
      next.group.takeOver(group);
      return next;
    }

    String error() {
      return group.status().rules().getFirst().error();
    }
  }

  Live start(AlertRule.Builder rule) {
    return start(rule, _ -> {});
  }

  Live start(AlertRule.Builder rule, AlertListener listener) {
    return start(AlertMessages.rule("alert-rule/test", rule.build()), listener);
  }

  Live start(UserRule rule, AlertListener listener) {
    return start(rule.group(), listener);
  }

  Live start(RuleGroup group, AlertListener listener) {
    return start(group, listener, true);
  }

  /** Starts a rule as a restarted server does, which reads the stored results. */
  Live restart(RuleGroup group) {
    return start(group, _ -> {}, false);
  }

  private Live start(RuleGroup group, AlertListener listener, boolean isRestored) {
    RuleSeries series =
        new RuleSeries(
            queries,
            clocks,
            shards,
            _ -> TenantScope.all(TENANT),
            budgets,
            new RuleSlots(1).ofNewTenant(),
            groupsMax,
            baselines,
            state.ofTenant("default"),
            recordedCounts);
    started.add(group);
    series.onRecordings(RuleGroup.recordings(started));
    return new Live(
        new GroupEvaluation(
            group,
            new RulePorts(series, this, DataWatermark.IMMEDIATE, listener, clock),
            RuleSettings.of(Map.of(), URI.create("http://localhost")).upgraded(upgradedAt),
            isRestored));
  }

  /** The preview from a time until now, such as {@code {a=b} 20-80}. */
  List<String> preview(AlertRule.Builder rule, long from) {
    try (SearchBudget budget = budgets.begin(() -> false)) {
      PreviewRuleResponse response =
          new RulePreviews(queries, clocks)
              .preview(
                  new Call(TenantScope.all(TENANT), budget),
                  rule.build(),
                  new TimeRange(nanos(from), clock.unixNanos()));
      return response.getSeriesList().stream()
          .flatMap(series ->
              series.getFiringList().stream()
                  .map(firing ->
                      "%s %d-%d"
                          .formatted(
                              series.getLabelsMap(),
                              (firing.getStartUnixNano() - nanos(0)) / NANOS,
                              (firing.getEndUnixNano() - nanos(0)) / NANOS)))
          .toList();
    }
  }

  private static long nanos(long seconds) {
    return (START.getEpochSecond() + seconds) * NANOS;
  }

  Shards shards() {
    return shards;
  }

  /** Moves the clock forward. */
  void at(long seconds) {
    clock.advance(Duration.between(clock.instant(), START.plusSeconds(seconds)));
  }

  void span(String service, long start, long end) {
    byte[] id = ByteBuffer.allocate(16).putLong(frames + 1).putLong(frames + 1).array();
    ExportTraceServiceRequest.Builder request = ExportTraceServiceRequest.newBuilder();
    request
        .addResourceSpansBuilder()
        .setResource(resource(Map.of("service.name", service)))
        .addScopeSpansBuilder()
        .addSpansBuilder()
        .setTraceId(ByteString.copyFrom(id))
        .setSpanId(ByteString.copyFrom(id, 0, 8))
        .setName("work")
        .setStartTimeUnixNano(nanos(start))
        .setEndTimeUnixNano(nanos(end));
    send(Signal.TRACES, traces.consumer(), request.build());
  }

  /** Twenty requests now, which take 100 µs in each direction. */
  void calls(String host, String peer, Duration peerOffset) {
    ExportTraceServiceRequest.Builder request = ExportTraceServiceRequest.newBuilder();
    var clients =
        request
            .addResourceSpansBuilder()
            .setResource(resource(Map.of("host.name", host)))
            .addScopeSpansBuilder();
    var servers =
        request
            .addResourceSpansBuilder()
            .setResource(resource(Map.of("host.name", peer)))
            .addScopeSpansBuilder();
    long start = clock.unixNanos() + 12_345;
    long arrival = start + 100_000 + peerOffset.toNanos();
    for (int i = 1; i <= 20; i++) {
      byte[] id = ByteBuffer.allocate(16).putLong(-i).putLong(frames + 1).array();
      clients
          .addSpansBuilder()
          .setTraceId(ByteString.copyFrom(id))
          .setSpanId(ByteString.copyFrom(id, 0, 8))
          .setKind(Span.SpanKind.SPAN_KIND_CLIENT)
          .setStartTimeUnixNano(start)
          .setEndTimeUnixNano(start + 200_000);
      servers
          .addSpansBuilder()
          .setTraceId(ByteString.copyFrom(id))
          .setSpanId(ByteString.copyFrom(id, 8, 8))
          .setParentSpanId(ByteString.copyFrom(id, 0, 8))
          .setKind(Span.SpanKind.SPAN_KIND_SERVER)
          .setStartTimeUnixNano(arrival)
          .setEndTimeUnixNano(arrival);
    }
    send(Signal.TRACES, traces.consumer(), request.build());
  }

  void line(String service, long time) {
    ExportLogsServiceRequest.Builder request = ExportLogsServiceRequest.newBuilder();
    request
        .addResourceLogsBuilder()
        .setResource(resource(Map.of("service.name", service)))
        .addScopeLogsBuilder()
        .addLogRecordsBuilder()
        .setTimeUnixNano(nanos(time))
        .setBody(AnyValue.newBuilder().setStringValue("done"));
    send(Signal.LOGS, logs.consumer(), request.build());
  }

  /** A point of the gauge {@code queue} now. */
  void queue(String pod, double value, Map<String, String> attributes) {
    queue(pod, value, attributes, clock.unixNanos());
  }

  void queueAt(long time, double value) {
    queue("a", value, Map.of(), nanos(time));
  }

  private void queue(String pod, double value, Map<String, String> attributes, long unixNanos) {
    ExportMetricsServiceRequest.Builder request = ExportMetricsServiceRequest.newBuilder();
    request
        .addResourceMetricsBuilder()
        .setResource(resource(Map.of("service.name", "shop", "k8s.pod.name", pod)))
        .addScopeMetricsBuilder()
        .addMetricsBuilder()
        .setName("queue")
        .getGaugeBuilder()
        .addDataPointsBuilder()
        .setTimeUnixNano(unixNanos)
        .addAllAttributes(resource(attributes).getAttributesList())
        .setAsDouble(value);
    send(Signal.METRICS, metrics.consumer(), request.build());
  }

  void queue(String pod, double value) {
    queue(pod, value, Map.of());
  }

  private static Resource resource(Map<String, String> attributes) {
    Resource.Builder resource = Resource.newBuilder();
    attributes.forEach((key, value) ->
        resource.addAttributes(
            KeyValue.newBuilder()
                .setKey(key)
                .setValue(AnyValue.newBuilder().setStringValue(value))));
    return resource.build();
  }

  private void send(Signal signal, LogConsumer store, Message request) {
    send(signal, store, request.toByteArray());
  }

  private void send(Signal signal, LogConsumer store, byte[] payload) {
    store.apply(
        new IngestFrame(
            signal,
            TENANT,
            clock.unixNanos(),
            IngestFrame.OTLP_PROTOBUF,
            payload,
            0,
            payload.length),
        new LogPosition(0, frames++));
    store.publish(0, frames);
    store.tick(0, frames);
  }

  /** Writes the spans and log records that are in memory to pages. */
  void checkpoint() {
    traces.consumer().checkpoint(0, frames);
    logs.consumer().checkpoint(0, frames);
  }

  /** Loses the frames that were received between two times. */
  void lose(long from, long to) {
    LogEntry.Gap gap =
        new LogEntry.Gap(
            0,
            frames,
            ++frames,
            LogEntry.GapReason.CORRUPT,
            "lost at " + from,
            nanos(from),
            nanos(to));
    List.of(traces.consumer(), logs.consumer(), metrics.consumer())
        .forEach(store -> store.missing(gap));
  }

  @Override
  public Optional<String> defect(RuleSample sample) {
    return Optional.empty();
  }

  @Override
  public Optional<String> write(List<RuleSample> samples) {
    written.addAll(samples);
    return Optional.empty();
  }

  /** The samples and staleness markers that rules have written since the last call. */
  List<RuleSample> takeWritten() {
    List<RuleSample> taken = List.copyOf(written);
    written.clear();
    return taken;
  }

  /** Moves those samples into the metric store, and returns them. They must be floats. */
  List<RuleSample> storeWritten() {
    List<RuleSample> samples = takeWritten();
    SeriesRequest request = new SeriesRequest();
    for (RuleSample sample : samples) {
      double value = ((VectorSample.Value.FloatValue) sample.value()).value();
      request.add(new TreeMap<>(sample.labels().toMap()), sample.unixMillis(), value);
    }
    send(Signal.METRICS, metrics.consumer(), request.build());
    return samples;
  }

  @Override
  public void close() {
    traces.close();
    logs.close();
    profiles.close();
    metrics.close();
  }
}
