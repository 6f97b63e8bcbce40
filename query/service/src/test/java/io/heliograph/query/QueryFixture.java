package io.heliograph.query;

import com.google.common.collect.MapMaker;
import com.google.protobuf.Message;
import com.linecorp.armeria.client.grpc.GrpcClientBuilder;
import com.linecorp.armeria.client.grpc.GrpcClients;
import com.linecorp.armeria.server.Server;
import com.linecorp.armeria.server.ServerBuilder;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.Context;
import io.grpc.Metadata;
import io.grpc.stub.MetadataUtils;
import io.heliograph.base.log.LogPosition;
import io.heliograph.base.process.MemoryBudget;
import io.heliograph.documentstore.ChangeResult;
import io.heliograph.documentstore.DocumentChange;
import io.heliograph.documentstore.DocumentStore;
import io.heliograph.ingestlog.FrameKind;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.ingestlog.LogConsumer;
import io.heliograph.ingestlog.LogEntry.Gap;
import io.heliograph.ingestlog.LogEntry.GapReason;
import io.heliograph.ingestlog.Signal;
import io.heliograph.logindex.LogIndex;
import io.heliograph.logindex.LogIndexConfig;
import io.heliograph.metricstore.BlockThreads;
import io.heliograph.metricstore.MetricStore;
import io.heliograph.metricstore.MetricStoreConfig;
import io.heliograph.profilestore.ProfileStore;
import io.heliograph.profilestore.ProfileStoreConfig;
import io.heliograph.query.cache.Estimator;
import io.heliograph.query.cache.ResultCacheStatistics;
import io.heliograph.query.call.CallRunner;
import io.heliograph.query.call.QueryLoad;
import io.heliograph.query.call.QueryRateLimiter;
import io.heliograph.query.feature.QueryFeature;
import io.heliograph.query.promql.SeriesThinner;
import io.heliograph.query.shard.ShardMethod;
import io.heliograph.query.shard.ShardService;
import io.heliograph.query.shard.Shards;
import io.heliograph.query.shard.transport.ShardDirectory;
import io.heliograph.query.usage.QuotaReads;
import io.heliograph.storage.RetentionGuard;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.engine.lane.LaneThreads;
import io.heliograph.storage.engine.stripe.PageStoreEnvironment;
import io.heliograph.storage.page.ColumnCache;
import io.heliograph.storage.remote.RemoteObjects;
import io.heliograph.testkit.VirtualClock;
import io.heliograph.tracestore.TraceStore;
import io.heliograph.tracestore.TraceStoreConfig;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * The query service on a loopback port over three stores in a directory, filled with frames as the
 * ingest log would hand them over.
 */
public class QueryFixture implements AutoCloseable {

  public static final String TENANT = "default";
  public static final Duration TIMEOUT = Duration.ofSeconds(30);

  private static final int PAGES_AT_ONCE = 4;
  private static final long MEMORY_BYTES = 256L << 20;

  public final VirtualClock clock = new VirtualClock(Telemetry.START);
  public final TestServerView server = new TestServerView();
  public final RetentionGuard guard = RetentionGuard.none();

  /** How far the query clock advances on each read. */
  public final AtomicLong nanosPerLook = new AtomicLong();

  /**
   * Runs whenever a query that holds a slot reads the clock, as it does when it starts. The query
   * blocks until it returns.
   */
  public volatile Runnable whileRunning = () -> {};

  /** Runs whenever the planning of a slow query reads the clock. */
  volatile Runnable whilePlanning = () -> {};

  private final Map<Context, Boolean> isPlanning = new MapMaker().weakKeys().makeMap();
  private final AtomicLong queryNanos = new AtomicLong();
  private final MemoryBudget memory = new MemoryBudget(MEMORY_BYTES);
  private final TraceStore traces;
  private final LogIndex logs;
  private final MetricStore metrics;
  private final ProfileStore profiles;
  private final DocumentStore documents;
  private final Shards shards;
  private final Setup setup;
  private final QueryService queries;
  private final Server port;
  private final Queue<IngestFrame> deletions = new ConcurrentLinkedQueue<>();

  private long frames;
  private long changes;

  public QueryFixture(Path directory) {
    this(directory, TIMEOUT, (channel, builder) -> {});
  }

  /**
   * @param requestTimeout the port's timeout for requests that do not set their own
   * @param paths adds the HTTP routes to the port; they call gRPC through the given channel
   */
  public QueryFixture(
      Path directory, Duration requestTimeout, BiConsumer<Channel, ServerBuilder> paths) {
    this(directory, requestTimeout, paths, Setup.DEFAULT, 0, ShardDirectory.NONE);
  }

  public QueryFixture(Path directory, Setup setup) {
    this(directory, TIMEOUT, (channel, builder) -> {}, setup, 0, ShardDirectory.NONE);
  }

  /**
   * The settings that may differ between servers.
   *
   * @param timeout the timeout of strong reads
   * @param metrics the metric store's configuration; if present, the metric store also does its
   *     background work on the caller's thread
   * @param features returns the features to serve in addition to the query service's own
   */
  public record Setup(
      TraceStoreConfig traces,
      LogIndexConfig logs,
      Duration timeout,
      Optional<MetricStoreConfig> metrics,
      Function<Shards, List<QueryFeature>> features,
      Estimator.Config estimation,
      RemoteObjects objects) {

    public Setup(
        TraceStoreConfig traces,
        LogIndexConfig logs,
        Duration timeout,
        Optional<MetricStoreConfig> metrics,
        Function<Shards, List<QueryFeature>> features) {
      this(
          traces,
          logs,
          timeout,
          metrics,
          features,
          new Estimator.Config(Duration.ofSeconds(1), Estimator.Config.SAMPLE_ROWS),
          RemoteObjects.NONE);
    }

    public Setup estimating(Estimator.Config config) {
      return new Setup(traces, logs, timeout, metrics, features, config, objects);
    }

    public Setup storing(TraceStoreConfig spans) {
      return new Setup(spans, logs, timeout, metrics, features, estimation, objects);
    }

    Setup reading(RemoteObjects evicted) {
      return new Setup(traces, logs, timeout, metrics, features, estimation, evicted);
    }

    public static final Setup DEFAULT =
        new Setup(TraceStoreConfig.DEFAULT, LogIndexConfig.DEFAULT, Duration.ofMillis(20));

    Setup(TraceStoreConfig traces, LogIndexConfig logs, Duration timeout) {
      this(traces, logs, timeout, Optional.empty());
    }

    Setup(
        TraceStoreConfig traces,
        LogIndexConfig logs,
        Duration timeout,
        Optional<MetricStoreConfig> metrics) {
      this(traces, logs, timeout, metrics, _ -> List.of());
    }

    public Setup with(Function<Shards, List<QueryFeature>> others) {
      return new Setup(traces, logs, timeout, metrics, others, estimation, objects);
    }
  }

  /** A server of a shard. */
  protected QueryFixture(
      Path directory,
      Duration requestTimeout,
      BiConsumer<Channel, ServerBuilder> paths,
      Setup setup,
      int shard,
      ShardDirectory others) {
    PageStoreEnvironment pages =
        new PageStoreEnvironment(
            clock,
            clock::nanoTime,
            memory,
            LaneThreads.ofConsumer(Runnable::run),
            PAGES_AT_ONCE,
            setup.objects(),
            guard,
            ColumnCache.NONE);
    traces = TraceStore.open(setup.traces(), made(directory, "traces"), pages);
    logs = LogIndex.open(setup.logs(), made(directory, "logs"), pages);
    profiles = ProfileStore.open(ProfileStoreConfig.DEFAULT, made(directory, "profiles"), pages);
    Path points = made(directory, "metrics");
    metrics =
        setup
            .metrics()
            .map(config ->
                MetricStore.open(
                    config,
                    points,
                    clock,
                    BlockThreads.of(Runnable::run),
                    RemoteObjects.NONE,
                    guard,
                    SeriesThinner.COMPILER))
            .orElseGet(() -> MetricStore.open(MetricStoreConfig.DEFAULT, points, clock));
    documents = DocumentStore.open(directory.resolve("documents"), clock::nanoTime);
    shards = new Shards(shard, traces, logs, metrics, profiles, others, System::nanoTime);
    this.setup = setup;
    queries = open(new SearchBudget.Limits(TIMEOUT, Long.MAX_VALUE, MEMORY_BYTES));
    ServerBuilder builder =
        Server.builder()
            .http(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
            .bossGroupFactory(BossLoop::start)
            .requestTimeout(requestTimeout)
            // By default, a port with an open connection takes a second to stop.
            .connectionDrainDuration(Duration.ZERO)
            .gracefulShutdownTimeout(Duration.ZERO, Duration.ZERO);
    queries.install(builder::route, List.of());
    paths.accept(queries.channel(), builder);
    port = builder.build();
    if (shard == 0) {
      port.start().join();
    }
  }

  /**
   * Opens a query service over the same stores, with other limits and an empty result cache. The
   * caller must close it.
   */
  public final QueryService open(SearchBudget.Limits limits) {
    return QueryService.open(
        new QueryConfig(
            limits,
            MEMORY_BYTES,
            new CallRunner.Timeouts(setup.timeout(), TIMEOUT),
            TIMEOUT,
            QueryRateLimiter.Limits.NONE,
            MEMORY_BYTES,
            setup.estimation()),
        new QueryService.Stores(shards, documents),
        server.view(
            this::change,
            new AppliedDeletions(traces, logs, metrics, profiles, deletions, clock::unixNanos)),
        setup.features().apply(shards),
        this::queryNanos);
  }

  private static Path made(Path directory, String name) {
    try {
      return Files.createDirectories(directory.resolve(name));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** A slow query is planned after its response, and must not move the next query's clock. */
  private long queryNanos() {
    if (isPlanningSlowQuery()) {
      whilePlanning.run();
      return queryNanos.get();
    }
    // Other threads read the clock before a query has its slot.
    if (Thread.currentThread().getName().startsWith("query-")) {
      whileRunning.run();
    }
    return queryNanos.addAndGet(nanosPerLook.get());
  }

  /** Planning has a context of its own, so one walk of the stack per context is enough. */
  private boolean isPlanningSlowQuery() {
    return isPlanning.computeIfAbsent(
        Context.current(),
        _ ->
            StackWalker.getInstance()
                .walk(frames ->
                    frames.anyMatch(frame -> frame.getMethodName().equals("addPlanAndLog"))));
  }

  /** Advances the query clock. Thread-safe. */
  void passQueryTime(Duration time) {
    queryNanos.addAndGet(time.toNanos());
  }

  public DocumentStore documents() {
    return documents;
  }

  public Shards shards() {
    return shards;
  }

  /** The methods that other servers can call. */
  public List<ShardMethod> shardMethods() {
    return queries.shard().methods();
  }

  ShardService shardService(UnaryOperator<List<ShardMethod>> served) {
    return queries.shard().service(served);
  }

  QuotaReads quotas() {
    return queries.shard().quotas();
  }

  /** How many queries run and wait. */
  public MemoryBudget memoryOf(String tenant) {
    return queries.shard().calls.memoryOf(tenant);
  }

  public QueryLoad load() {
    return queries.load();
  }

  public ResultCacheStatistics cacheStatistics() {
    return queries.cacheStatistics();
  }

  public void precompute() {
    queries.precompute(() -> false);
  }

  /** Hands an export request to its store. */
  public void send(Signal signal, String tenant, Message request) {
    LogConsumer store =
        switch (signal) {
          case TRACES -> traces.consumer();
          case LOGS -> logs.consumer();
          case METRICS -> metrics.consumer();
          case PROFILES -> profiles.consumer();
        };
    send(signal, tenant, request, List.of(store));
  }

  /** Hands spans to their store and to the metric store, which makes span metrics of them. */
  public void sendCounted(Message spans) {
    send(Signal.TRACES, TENANT, spans, List.of(traces.consumer(), metrics.consumer()));
  }

  /** Sends spans to the span metrics only, as if their traces had expired. */
  public void sendExpired(Message spans) {
    send(Signal.TRACES, TENANT, spans, List.of(metrics.consumer()));
  }

  private void send(Signal signal, String tenant, Message request, List<LogConsumer> stores) {
    byte[] payload = request.toByteArray();
    IngestFrame frame =
        new IngestFrame(
            signal,
            tenant,
            clock.unixNanos(),
            signal == Signal.PROFILES ? IngestFrame.PROFILE_REQUEST : IngestFrame.OTLP_PROTOBUF,
            payload,
            0,
            payload.length);
    LogPosition position = new LogPosition(0, frames++);
    stores.forEach(store -> store.apply(frame, position));
  }

  /** Reports to every store that the frames received between two times are lost. */
  public void gap(long afterUnixNanos, long beforeUnixNanos) {
    Gap gap =
        new Gap(
            0, frames, frames + 1, GapReason.TRUNCATED, "test", afterUnixNanos, beforeUnixNanos);
    frames++;
    List.of(
            traces.consumer(),
            logs.consumer(),
            metrics.consumer(),
            profiles.consumer(),
            documents.consumer())
        .forEach(store -> store.missing(gap));
  }

  /** Queues a frame that the next {@link #tick} hands to all stores of signals. */
  public void enqueue(IngestFrame frame) {
    deletions.add(frame);
  }

  /** Continues the log at a greater offset. */
  public final synchronized void skipTo(long offset) {
    frames = offset;
    changes = offset;
  }

  /** Flushes the trace and log stores to pages on disk. */
  public void checkpoint() {
    traces.consumer().checkpoint(0, frames);
    logs.consumer().checkpoint(0, frames);
    profiles.consumer().checkpoint(0, frames);
  }

  /** Hands a change to the document store, as if it had been through the log. */
  public final synchronized ChangeResult change(
      String tenant, DocumentChange change, UUID requestId) {
    CompletableFuture<ChangeResult> verdict = documents.outcomes().await(requestId);
    documents
        .consumer()
        .apply(change.toFrame(tenant, clock.unixNanos(), requestId), new LogPosition(0, changes++));
    return verdict.join();
  }

  /** Hands over deletions, and makes everything that was sent visible. */
  public void tick() {
    for (IngestFrame frame = deletions.poll(); frame != null; frame = deletions.poll()) {
      LogPosition position = new LogPosition(0, frames++);
      traces.consumer().apply(frame, position);
      logs.consumer().apply(frame, position);
      metrics.consumer().apply(frame, position);
      if (frame.kind() == FrameKind.DELETION) {
        synchronized (this) {
          documents.consumer().apply(frame, new LogPosition(0, changes++));
        }
      }
    }
    traces.consumer().tick(0, frames);
    logs.consumer().tick(0, frames);
    metrics.consumer().tick(0, frames);
    profiles.consumer().tick(0, frames);
  }

  /** A stub of the API over gRPC. */
  public <S> S stub(Class<S> type) {
    return client().build(type);
  }

  /** The same, with a header in every call. */
  public <S> S stub(Class<S> type, String header, String value) {
    return client().addHeader(header, value).build(type);
  }

  /** The API within the process: calls end as soon as this is closed. */
  public Channel channel() {
    return queries.channel();
  }

  /** The same, with a header in every call. */
  public Channel channel(String header, String value) {
    Metadata headers = new Metadata();
    headers.put(Metadata.Key.of(header, Metadata.ASCII_STRING_MARSHALLER), value);
    return ClientInterceptors.intercept(
        channel(), MetadataUtils.newAttachHeadersInterceptor(headers));
  }

  private GrpcClientBuilder client() {
    return GrpcClients.builder("gproto+http://127.0.0.1:" + port.activeLocalPort())
        .responseTimeout(Duration.ZERO)
        .maxResponseLength(0)
        .maxResponseMessageLength(64 << 20);
  }

  public int port() {
    return port.activeLocalPort();
  }

  @Override
  public void close() {
    queries.close();
    port.stop().join();
    documents.close();
    metrics.close();
    profiles.close();
    logs.close();
    traces.close();
  }
}
