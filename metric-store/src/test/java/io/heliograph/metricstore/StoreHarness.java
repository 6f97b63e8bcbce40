package io.heliograph.metricstore;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.heliograph.base.log.LogPosition;
import io.heliograph.base.process.MemoryBudget;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.base.warning.WarningKind;
import io.heliograph.consumer.RowDeletion;
import io.heliograph.ingestlog.FrameKind;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.ingestlog.Signal;
import io.heliograph.metricstore.series.OtlpSeriesWriter;
import io.heliograph.metricstore.series.Series;
import io.heliograph.metricstore.series.SeriesPoints;
import io.heliograph.metricstore.write.DeletedSeries;
import io.heliograph.storage.Retention;
import io.heliograph.storage.RetentionGuard;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.remote.RemoteObjects;
import io.heliograph.testkit.VirtualClock;
import io.opentelemetry.proto.metrics.v1.MetricsData;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A store with its log and clock, and the model it must agree with. Compaction runs on the calling
 * thread.
 */
final class StoreHarness {

  static final Instant START = Instant.parse("2026-03-01T00:30:00Z");
  static final MetricStoreConfig CONFIG =
      new MetricStoreConfig(
          new Retention(Duration.ofDays(30), 1L << 40),
          Duration.ofMinutes(1),
          1L << 20,
          10_000,
          10_000,
          4,
          Duration.ofHours(1),
          1L << 20);

  final VirtualClock clock = new VirtualClock(START);
  final List<IngestFrame> log = new ArrayList<>();
  final Map<String, PointModel> models = new HashMap<>();
  private final MetricStoreConfig config;
  private final Supplier<Path> directory;
  private final Executor background;
  private final RemoteObjects remote;
  private MetricStore store;

  /** Used from the next {@link #restart} on. */
  RetentionGuard guard = RetentionGuard.none();

  StoreHarness(MetricStoreConfig config, Supplier<Path> directory) {
    this(config, directory, Runnable::run);
  }

  StoreHarness(MetricStoreConfig config, Supplier<Path> directory, Executor background) {
    this(config, directory, background, RemoteObjects.NONE);
  }

  StoreHarness(
      MetricStoreConfig config,
      Supplier<Path> directory,
      Executor background,
      RemoteObjects remote) {
    this.remote = remote;
    this.config = config;
    this.directory = directory;
    this.background = background;
    this.store = open();
  }

  private MetricStore open() {
    return MetricStore.open(
        config,
        directory.get(),
        clock,
        BlockThreads.of(background),
        remote,
        guard,
        ServiceRules.COMPILER);
  }

  MetricStore store() {
    return store;
  }

  /** Creates a frame that is received at the current time. */
  IngestFrame frame(String tenant, MetricsData data) {
    byte[] bytes = data.toByteArray();
    return new IngestFrame(
        Signal.METRICS,
        tenant,
        clock.unixNanos(),
        IngestFrame.OTLP_PROTOBUF,
        bytes,
        0,
        bytes.length);
  }

  /** Appends a request to the log, applies it, and adds it to the model. */
  void send(String tenant, MetricsData data) {
    long now = clock.unixNanos();
    models
        .computeIfAbsent(tenant, absent -> new PointModel())
        .apply(
            data,
            now - config.retention().age().toNanos(),
            now + config.futureTolerance().toNanos());
    append(frame(tenant, data));
  }

  /** Appends a frame of any kind to the log, and applies it. */
  void append(IngestFrame frame) {
    log.add(frame);
    store.consumer().apply(frame, new LogPosition(0, log.size() - 1));
  }

  /** Lets time pass, for the log as well. */
  void pass(Duration time) {
    clock.advance(time);
    append(changed(FrameKind.TIME, "_time", 0, new byte[0], null));
  }

  private IngestFrame changed(
      FrameKind kind, String tenant, int format, byte[] payload, @Nullable UUID requestId) {
    return new IngestFrame(
        kind, tenant, clock.unixNanos(), format, payload, 0, payload.length, requestId);
  }

  /** How many requests with points are in the log. */
  long requests() {
    return log.stream().filter(frame -> frame.kind() == FrameKind.METRICS).count();
  }

  /** The expected data of a tenant that received writes. */
  PointModel model(String tenant) {
    return requireNonNull(models.get(tenant), tenant);
  }

  /** Deletes points from the store and the model, and returns the pending outcome. */
  CompletableFuture<DeletedSeries> delete(
      String tenant, Filter filter, long startUnixNanos, long endUnixNanos) {
    if (models.containsKey(tenant)) {
      model(tenant).delete(filter, startUnixNanos, endUnixNanos);
    }
    return requestDeletion(tenant, filter, startUnixNanos, endUnixNanos);
  }

  /** Appends a deletion to the log, and applies it. */
  CompletableFuture<DeletedSeries> requestDeletion(
      String tenant, Filter filter, long startUnixNanos, long endUnixNanos) {
    UUID requestId = new UUID(0, log.size());
    CompletableFuture<DeletedSeries> outcome = store.deletions().await(requestId);
    RowDeletion deletion = new RowDeletion(Signal.METRICS, filter, startUnixNanos, endUnixNanos);
    append(
        changed(FrameKind.DELETION, tenant, RowDeletion.FORMAT, deletion.toPayload(), requestId));
    return outcome;
  }

  /** Starts again on the same directory, as after a stop or a crash, and replays the log. */
  void restart() {
    store = open();
    replay();
  }

  /** Starts on another directory, as it was left by a crash, and replays the log. */
  static MetricStore recovered(
      MetricStoreConfig config, Path directory, VirtualClock clock, List<IngestFrame> log) {
    MetricStore store = MetricStore.open(config, directory, clock, Runnable::run);
    for (long i = store.consumer().checkpointedOffset(0); i < log.size(); i++) {
      store.consumer().apply(log.get((int) i), new LogPosition(0, i));
    }
    return store;
  }

  /** Applies the frames after the last checkpoint. */
  void replay() {
    for (long i = store.consumer().checkpointedOffset(0); i < log.size(); i++) {
      store.consumer().apply(log.get((int) i), new LogPosition(0, i));
    }
  }

  void tick() {
    store.consumer().tick(0, log.size());
  }

  static SearchBudget budget() {
    return SearchBudget.unlimited(new MemoryBudget(1L << 30), () -> 0);
  }

  static SeriesQuery everything() {
    return new SeriesQuery(Filter.ALL, 0, Long.MAX_VALUE, Integer.MAX_VALUE, true);
  }

  /** The store's query results, in the model's form. */
  static Map<PointModel.Key, NavigableMap<Long, ByteString>> read(
      MetricStore store, String tenant, SeriesQuery query) {
    PointModel returned = new PointModel();
    SeriesReadResult answer = read(store, tenant, query, returned);
    assertThat(answer.statistics().warnings()).allMatch(WarningKind.INGEST_LIMIT::matches);
    assertThat(answer.seriesRead()).isEqualTo(returned.series().size());
    return returned.series();
  }

  /** Adds the store's query results, complete or not, to a model. */
  static SeriesReadResult read(
      MetricStore store, String tenant, SeriesQuery query, PointModel returned) {
    return store.readSeries(
        TenantScope.all(tenant),
        query,
        budget(),
        (series, points) -> {
          add(series, points, returned);
          return true;
        });
  }

  /** Adds points that the store has shown to a model. */
  static void add(Series series, SeriesPoints points, PointModel returned) {
    returned.apply(parse(OtlpSeriesWriter.metricsData(series, points)), 0, Long.MAX_VALUE);
  }

  static MetricsData parse(byte[] bytes) {
    try {
      return MetricsData.parseFrom(bytes);
    } catch (InvalidProtocolBufferException e) {
      throw new AssertionError(e);
    }
  }

  /** Asserts that the store contains exactly the data that was sent. */
  void requireAll() {
    models.forEach(
        (tenant, model) -> assertThat(read(store, tenant, everything())).isEqualTo(model.series()));
  }
}
