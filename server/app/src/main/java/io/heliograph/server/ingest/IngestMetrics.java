package io.heliograph.server.ingest;

import io.heliograph.ingestlog.LogConsumer;
import io.heliograph.ingestlog.LogStatistics;
import io.heliograph.ingestlog.Signal;
import io.heliograph.query.call.ReadWatermark;
import io.heliograph.receiver.ingest.IngestEvent;
import io.heliograph.receiver.ingest.IngestListener;
import io.heliograph.receiver.ingest.IngestOutcome;
import io.heliograph.server.storage.ConsumerAgents;
import io.heliograph.server.storage.Storage;
import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.metrics.LongCounter;
import io.opentelemetry.api.metrics.Meter;
import io.opentelemetry.api.metrics.ObservableLongMeasurement;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** The ingestion metrics: requests, their outcomes, and the stores' progress. Thread-safe. */
public final class IngestMetrics implements IngestListener {

  private static final AttributeKey<String> SIGNAL = AttributeKey.stringKey("signal");
  private static final AttributeKey<String> PROTOCOL = AttributeKey.stringKey("protocol");
  private static final AttributeKey<String> OUTCOME = AttributeKey.stringKey("outcome");
  private static final AttributeKey<String> STORE = AttributeKey.stringKey("store");
  private static final AttributeKey<String> REASON = AttributeKey.stringKey("reason");

  private final LongCounter requests;
  private final LongCounter bytes;
  private final LongCounter accepted;
  private final LongCounter rejected;

  private IngestMetrics(Meter meter) {
    requests =
        meter
            .counterBuilder("heliograph.ingest.requests")
            .setDescription("Export requests completed")
            .setUnit("{request}")
            .build();
    bytes =
        meter
            .counterBuilder("heliograph.ingest.size")
            .setDescription("OTLP protobuf size of completed requests")
            .setUnit("By")
            .build();
    accepted =
        meter
            .counterBuilder("heliograph.ingest.accepted")
            .setDescription("Items acknowledged")
            .setUnit("{item}")
            .build();
    rejected =
        meter
            .counterBuilder("heliograph.ingest.rejected")
            .setDescription("Items rejected as invalid (not retryable)")
            .setUnit("{item}")
            .build();
  }

  public static IngestMetrics register(
      OpenTelemetry telemetry,
      Storage storage,
      Supplier<LogStatistics> log,
      ConsumerAgents agents) {
    Meter meter = telemetry.getMeter("io.heliograph.server");
    registerStores(meter, storage, log, agents);
    return new IngestMetrics(meter);
  }

  /** Registers only the metrics of the log and the stores, for a server that receives nothing. */
  public static void registerStores(
      Meter meter, Storage storage, Supplier<LogStatistics> log, ConsumerAgents agents) {
    List<LogConsumer> stores = storage.consumers();
    meter
        .gaugeBuilder("heliograph.ingest_log.size")
        .ofLongs()
        .setDescription("Disk space used by the ingest log")
        .setUnit("By")
        .buildWithCallback(measurement -> measurement.record(log.get().bytes()));
    meter
        .gaugeBuilder("heliograph.ingest_log.force.p99")
        .ofLongs()
        .setDescription("99th percentile of group commit latency")
        .setUnit("ns")
        .buildWithCallback(measurement -> measurement.record(log.get().forceNanosP99()));
    meter
        .gaugeBuilder("heliograph.store.lag")
        .ofLongs()
        .setDescription("Acknowledged frames that the store has not applied")
        .setUnit("{frame}")
        .buildWithCallback(measurement -> recordLag(measurement, agents));
    meter
        .gaugeBuilder("heliograph.store.lanes")
        .ofLongs()
        .setDescription("Indexing workers (lanes) of the store")
        .setUnit("{lane}")
        .buildWithCallback(measurement ->
            storage
                .laneRules()
                .forEach((store, rule) ->
                    measurement.record(rule.count(), Attributes.of(STORE, store))));
    meter
        .counterBuilder("heliograph.store.frames.left_out")
        .setDescription("Acknowledged frames that the store dropped, wholly or in part")
        .setUnit("{frame}")
        .buildWithCallback(measurement -> recordOmitted(measurement, stores));
    meter
        .counterBuilder("heliograph.store.duplicate_requests")
        .setDescription("Requests that the store skipped because they were retries")
        .setUnit("{request}")
        .buildWithCallback(measurement ->
            stores.forEach(store ->
                measurement.record(store.duplicates(), Attributes.of(STORE, store.name()))));
    meter
        .gaugeBuilder("heliograph.store.frames.set_aside")
        .ofLongs()
        .setDescription(
            "Acknowledged frames that the store failed to apply, dead-lettered for a later version")
        .setUnit("{frame}")
        .buildWithCallback(measurement -> recordDeadLettered(measurement, stores, agents));
  }

  private static void recordOmitted(
      ObservableLongMeasurement measurement, List<LogConsumer> stores) {
    for (LogConsumer store : stores) {
      store
          .omitted()
          .forEach((reason, frames) ->
              measurement.record(frames, Attributes.of(STORE, store.name(), REASON, reason)));
    }
  }

  private static void recordDeadLettered(
      ObservableLongMeasurement measurement, List<LogConsumer> stores, ConsumerAgents agents) {
    Map<String, List<String>> setAside = agents.setAside();
    for (LogConsumer store : stores) {
      measurement.record(
          setAside.getOrDefault(store.name(), List.of()).size(),
          Attributes.of(STORE, store.name()));
    }
  }

  private static void recordLag(ObservableLongMeasurement measurement, ReadWatermark watermark) {
    long acknowledged = watermark.acknowledged().frames();
    for (ReadWatermark.StoreProgress store : watermark.stores()) {
      measurement.record(
          Math.max(0, acknowledged - store.applied().frames()),
          Attributes.of(STORE, store.signal()));
    }
  }

  @Override
  public void onRequest(IngestEvent event) {
    String signal = event.signal().map(Signal::label).orElse("unknown");
    Attributes attributes =
        Attributes.of(
            SIGNAL, signal, PROTOCOL, event.protocol(), OUTCOME, outcome(event.outcome()));
    requests.add(1, attributes);
    bytes.add(event.sizeBytes(), attributes);
    if (event.outcome() instanceof IngestOutcome.Accepted counts) {
      accepted.add(counts.accepted(), Attributes.of(SIGNAL, signal));
      rejected.add(counts.rejected(), Attributes.of(SIGNAL, signal));
    }
  }

  private static String outcome(IngestOutcome outcome) {
    return switch (outcome) {
      case IngestOutcome.Accepted ignored -> "accepted";
      case IngestOutcome.Malformed ignored -> "malformed";
      case IngestOutcome.TooLarge ignored -> "too_large";
      case IngestOutcome.Rejected ignored -> "refused";
      case IngestOutcome.Limited ignored -> "limited";
    };
  }
}
