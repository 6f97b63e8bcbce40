package io.heliograph.query;

import com.google.common.collect.FluentIterable;
import com.google.common.collect.Streams;
import com.linecorp.armeria.common.grpc.GrpcSerializationFormats;
import com.linecorp.armeria.server.ServiceBindingBuilder;
import com.linecorp.armeria.server.grpc.GrpcService;
import com.linecorp.armeria.server.grpc.GrpcServiceBuilder;
import io.grpc.BindableService;
import io.grpc.Channel;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.ServerInterceptor;
import io.grpc.ServerInterceptors;
import io.grpc.ServerServiceDefinition;
import io.grpc.health.v1.HealthCheckResponse.ServingStatus;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.grpc.protobuf.services.HealthStatusManager;
import io.grpc.protobuf.services.ProtoReflectionServiceV1;
import io.heliograph.base.process.ProcessBudget;
import io.heliograph.documentstore.DocumentStore;
import io.heliograph.logindex.LogIndex;
import io.heliograph.metricstore.MetricStore;
import io.heliograph.profilestore.ProfileStore;
import io.heliograph.query.admin.AdminApi;
import io.heliograph.query.admin.IngestFeed;
import io.heliograph.query.admin.RowDeletions;
import io.heliograph.query.admin.ServerStatus;
import io.heliograph.query.alert.AlertApi;
import io.heliograph.query.alert.AlertQueries;
import io.heliograph.query.alert.AlertTester;
import io.heliograph.query.baseline.SeriesExpectations;
import io.heliograph.query.cache.Estimator;
import io.heliograph.query.cache.ResultCache;
import io.heliograph.query.cache.ResultCacheStatistics;
import io.heliograph.query.call.CallRunner;
import io.heliograph.query.call.CheckedRequests;
import io.heliograph.query.call.HorizonInterceptor;
import io.heliograph.query.call.QueryLoad;
import io.heliograph.query.call.ReadInterceptor;
import io.heliograph.query.call.ReadWatermark;
import io.heliograph.query.call.SharedResponses;
import io.heliograph.query.detection.Detection;
import io.heliograph.query.detection.DetectionApi;
import io.heliograph.query.detection.IncidentStates;
import io.heliograph.query.document.DocumentApi;
import io.heliograph.query.document.DocumentChanges;
import io.heliograph.query.document.DocumentCheck;
import io.heliograph.query.document.NoteApi;
import io.heliograph.query.document.SecretApi;
import io.heliograph.query.document.SecretCipher;
import io.heliograph.query.feature.Precomputing;
import io.heliograph.query.feature.QueryContext;
import io.heliograph.query.feature.QueryFeature;
import io.heliograph.query.shard.Shards;
import io.heliograph.query.team.TeamChanges;
import io.heliograph.query.team.Teams;
import io.heliograph.query.usage.TenantAccounts;
import io.heliograph.query.usage.UsageReports;
import io.heliograph.tracestore.TraceStore;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The complete query API, which can be installed on a server or called in process. Thread-safe. */
public final class QueryService implements AutoCloseable {

  /** An SLO's status lasts two minutes, so a viewer has to evaluate at most a twelfth of them. */
  public static final Duration PRECOMPUTE_INTERVAL = Duration.ofSeconds(10);

  private final List<ServerServiceDefinition> services;
  private final Server inProcess;
  private final ManagedChannel channel;
  private final ShardQueries shard;
  private final ResultCache cache;
  private final Precomputation precomputation;
  private final IncidentStates incidentStates;
  private final HealthStatusManager health = new HealthStatusManager();

  private QueryService(
      List<ServerServiceDefinition> services,
      Server inProcess,
      ManagedChannel channel,
      ShardQueries shard,
      ResultCache cache,
      Precomputation precomputation,
      IncidentStates incidentStates) {
    this.incidentStates = incidentStates;
    this.services = services;
    this.inProcess = inProcess;
    this.channel = channel;
    this.shard = shard;
    this.cache = cache;
    this.precomputation = precomputation;
  }

  /** The stores to query. The caller closes them after closing this service. */
  public record Stores(Shards shards, DocumentStore documents) {

    /** The stores of a server without other shards. */
    public Stores(
        TraceStore traces,
        LogIndex logs,
        MetricStore metrics,
        ProfileStore profiles,
        DocumentStore documents) {
      this(Shards.single(traces, logs, metrics, profiles), documents);
    }

    /** The spans of this server's shard. */
    public TraceStore traces() {
      return shards.local().traces();
    }

    /** The log records of this server's shard. */
    public LogIndex logs() {
      return shards.local().logs();
    }

    /** The data points of this server's shard. */
    public MetricStore metrics() {
      return shards.local().metrics();
    }

    /** The profiles of this server's shard. */
    public ProfileStore profiles() {
      return shards.local().profiles();
    }
  }

  /** The server's state and operations that the API uses. */
  public record ServerView(
      ReadWatermark watermark,
      IngestFeed feed,
      ServerStatus status,
      DocumentChanges documents,
      SecretCipher secrets,
      RowDeletions deletions,
      AlertTester alerts,
      Detection detection,
      TenantAccounts accounts,
      Access access,
      InstantSource clock) {}

  /**
   * Authentication and authorization.
   *
   * @param gates the interceptors that run first on each call, and may set its tenant and principal
   * @param services access management services, served alongside the others
   */
  public record Access(List<ServerInterceptor> gates, List<BindableService> services) {

    /** Allows every caller. */
    public static final Access NONE = new Access(List.of(), List.of());
  }

  /**
   * Creates the services and starts the in-process server.
   *
   * @param features served in addition to those of traces, logs and metrics
   */
  public static QueryService open(
      QueryConfig config,
      Stores stores,
      ServerView server,
      List<QueryFeature> features,
      LongSupplier nanoTime) {
    ShardQueries shard =
        ShardQueries.open(
            config,
            stores.shards(),
            new ShardQueries.Server(
                server.watermark(), server.status(), server.deletions(), server.clock()),
            features,
            nanoTime);
    stores.documents().deletions().listen(shard.slow::clear);
    CallRunner calls = shard.calls;
    InstantSource clock = server.clock();
    UsageReports usage = new UsageReports(stores.shards(), server.accounts(), shard.rates());
    ResultCache cache = new ResultCache(stores.shards(), config.cacheBytes());
    QueryContext context =
        new QueryContext(
            stores.shards(),
            shard.logs,
            cache,
            new Estimator(cache, config.estimation()),
            calls,
            shard.backgroundBudgets,
            stores.documents(),
            server.documents(),
            shard.admin.statuses(),
            server.detection(),
            clock);
    IncidentStates incidentStates =
        new IncidentStates(
            shard.features.stream().map(it -> it.recovery().apply(context)).toList(),
            shard.backgroundBudgets);
    List<BindableService> apis =
        List.of(
            new DetectionApi(
                server.detection(),
                incidentStates,
                new SeriesExpectations(new AlertQueries(stores.shards(), clock)),
                calls,
                server.watermark()),
            new DocumentApi(
                stores.documents(),
                server.documents(),
                calls,
                server.watermark(),
                server.alerts(),
                Streams.concat(
                        shard.features.stream().map(it -> it.documents().apply(context)),
                        Stream.<DocumentCheck>of(new TeamChanges(stores.documents())::warn))
                    .toList()),
            new NoteApi(stores.documents(), server.documents(), calls, clock),
            new SecretApi(stores.documents(), server.documents(), server.secrets(), calls),
            new AlertApi(server.alerts(), stores.documents(), calls),
            new AdminApi(
                calls,
                shard.backgroundBudgets,
                server.feed(),
                shard.admin,
                new AdminApi.Reports(shard.plans, shard.slow, usage)));
    Teams teams = new Teams(stores.documents());
    SharedResponses shared =
        new SharedResponses(ProcessBudget.OF_THIS_PROCESS.sharedResponsesBytes(), clock);
    List<BindableService> featureApis =
        shard.features.stream().map(feature -> feature.api().apply(context)).toList();
    Precomputation precomputation =
        new Precomputation(
            context, FluentIterable.from(featureApis).filter(Precomputing.class).toList());
    List<ServerServiceDefinition> services =
        Streams.concat(featureApis.stream(), apis.stream(), server.access().services().stream())
            .map(BindableService::bindService)
            .map(CheckedRequests::of)
            .map(api ->
                ServerInterceptors.intercept(
                    api,
                    shard.backups,
                    new HorizonInterceptor(stores.shards()::reportHorizons),
                    new ReadInterceptor(
                        stores.shards().local().traces()::serviceNames,
                        teams::scope,
                        calls::memoryOf),
                    shared))
            .map(api -> ServerInterceptors.intercept(api, server.access().gates()))
            .toList();
    String name = "query-" + UUID.randomUUID();
    InProcessServerBuilder builder = InProcessServerBuilder.forName(name).directExecutor();
    services.forEach(builder::addService);
    try {
      Server inProcess = builder.build().start();
      ManagedChannel channel =
          InProcessChannelBuilder.forName(name)
              .directExecutor()
              .idleTimeout(365, TimeUnit.DAYS)
              .build();
      // Only a connected channel starts each call on its caller's thread, with that HTTP request.
      channel.getState(true);
      return new QueryService(
          services, inProcess, channel, shard, cache, precomputation, incidentStates);
    } catch (IOException e) {
      throw new IllegalStateException("in-process server name is already in use: " + name, e);
    }
  }

  /** Runs one round of all {@link Precomputing} features on the calling thread. */
  public void precompute(BooleanSupplier isAbandoned) {
    precomputation.run(isAbandoned);
  }

  /** An in-process channel to the API, for the gateway. Closed with this service. */
  public Channel channel() {
    return channel;
  }

  /** The part that runs queries on this server's shard. Closed with this service. */
  public ShardQueries shard() {
    return shard;
  }

  public IncidentStates incidentStates() {
    return incidentStates;
  }

  /** The numbers of running, queued and rejected queries. */
  public QueryLoad load() {
    return shard.load();
  }

  public ResultCacheStatistics cacheStatistics() {
    return cache.statistics();
  }

  /**
   * Installs the gRPC services, with health checks and reflection.
   *
   * @param routes starts a route that runs on the event loop of its connection
   * @param others additional services to install
   */
  public void install(Supplier<ServiceBindingBuilder> routes, List<BindableService> others) {
    health.setStatus(HealthStatusManager.SERVICE_NAME_ALL_SERVICES, ServingStatus.SERVING);
    install(
        routes,
        grpc()
            .addServiceDefinitions(services)
            .addServices(others)
            .addService(health.getHealthService())
            .build());
    // A GrpcService with reflection lists the services of the whole server once for each of its
    // routes.
    install(routes, grpc().addService(ProtoReflectionServiceV1.newInstance()).build());
    install(routes, grpc().addService(alphaReflection()).build());
  }

  private static void install(Supplier<ServiceBindingBuilder> routes, GrpcService service) {
    service.routes().forEach(route -> routes.get().addRoute(route).build(service));
  }

  /** The gateway serves JSON. A JSON marshaller per message would double startup time. */
  private static GrpcServiceBuilder grpc() {
    return GrpcService.builder()
        .supportedSerializationFormats(
            GrpcSerializationFormats.PROTO,
            GrpcSerializationFormats.PROTO_WEB,
            GrpcSerializationFormats.PROTO_WEB_TEXT);
  }

  @SuppressWarnings("deprecation") // many clients support no other version
  private static BindableService alphaReflection() {
    return io.grpc.protobuf.services.ProtoReflectionService.newInstance();
  }

  /** Cancels all in-flight calls. */
  @Override
  public void close() {
    health.enterTerminalState();
    channel.shutdownNow();
    inProcess.shutdownNow();
    shard.close();
  }
}
