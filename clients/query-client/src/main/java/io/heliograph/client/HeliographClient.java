package io.heliograph.client;

import io.grpc.Channel;
import io.grpc.ClientInterceptor;
import io.grpc.ClientInterceptors;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.AbstractStub;
import io.grpc.stub.MetadataUtils;
import io.heliograph.api.v1.AccessServiceGrpc;
import io.heliograph.api.v1.AdminServiceGrpc;
import io.heliograph.api.v1.AlertServiceGrpc;
import io.heliograph.api.v1.ClusterServiceGrpc;
import io.heliograph.api.v1.CorrelateRequest;
import io.heliograph.api.v1.CorrelateResponse;
import io.heliograph.api.v1.CorrelationServiceGrpc;
import io.heliograph.api.v1.DependencyServiceGrpc;
import io.heliograph.api.v1.DetectionServiceGrpc;
import io.heliograph.api.v1.DocumentServiceGrpc;
import io.heliograph.api.v1.ErrorServiceGrpc;
import io.heliograph.api.v1.ExportServiceGrpc;
import io.heliograph.api.v1.FlushRequest;
import io.heliograph.api.v1.GetCalendarRequest;
import io.heliograph.api.v1.GetCriticalPathRequest;
import io.heliograph.api.v1.GetCriticalPathResponse;
import io.heliograph.api.v1.GetDetectionHealthRequest;
import io.heliograph.api.v1.GetDetectionHealthResponse;
import io.heliograph.api.v1.GetIdentityRequest;
import io.heliograph.api.v1.GetIdentityResponse;
import io.heliograph.api.v1.GetIncidentRequest;
import io.heliograph.api.v1.GetIncidentResponse;
import io.heliograph.api.v1.GetSeriesRequest;
import io.heliograph.api.v1.GetSeriesResponse;
import io.heliograph.api.v1.GetStatusRequest;
import io.heliograph.api.v1.GetStatusResponse;
import io.heliograph.api.v1.GetTraceRequest;
import io.heliograph.api.v1.GetTraceResponse;
import io.heliograph.api.v1.HostServiceGrpc;
import io.heliograph.api.v1.IncidentServiceGrpc;
import io.heliograph.api.v1.ListSecretsRequest;
import io.heliograph.api.v1.ListSecretsResponse;
import io.heliograph.api.v1.ListShardsRequest;
import io.heliograph.api.v1.ListShardsResponse;
import io.heliograph.api.v1.ListTokensRequest;
import io.heliograph.api.v1.ListTokensResponse;
import io.heliograph.api.v1.LogServiceGrpc;
import io.heliograph.api.v1.MetricServiceGrpc;
import io.heliograph.api.v1.ProfileServiceGrpc;
import io.heliograph.api.v1.QueryLogsRequest;
import io.heliograph.api.v1.QueryLogsResponse;
import io.heliograph.api.v1.ReadExportRequest;
import io.heliograph.api.v1.ReadExportResponse;
import io.heliograph.api.v1.SearchLogsRequest;
import io.heliograph.api.v1.SearchLogsResponse;
import io.heliograph.api.v1.SearchTracesRequest;
import io.heliograph.api.v1.SearchTracesResponse;
import io.heliograph.api.v1.SecretServiceGrpc;
import io.heliograph.api.v1.SloServiceGrpc;
import io.heliograph.api.v1.TailLogLinesRequest;
import io.heliograph.api.v1.TailLogLinesResponse;
import io.heliograph.api.v1.TailLogsRequest;
import io.heliograph.api.v1.TailLogsResponse;
import io.heliograph.api.v1.TenantCalendar;
import io.heliograph.api.v1.TraceServiceGrpc;
import io.heliograph.api.v1.TraceSummary;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.StreamSupport;

/**
 * A connection to a Heliograph server. Thread-safe; the caller must close it.
 *
 * <p>Calls block and throw {@link io.grpc.StatusRuntimeException}: NOT_FOUND if the requested item
 * does not exist, INVALID_ARGUMENT for an invalid request, UNAVAILABLE if the server is unreachable
 * or TLS fails, and UNAUTHENTICATED or PERMISSION_DENIED for invalid or insufficient {@link
 * Credentials}. Each service has its generated stub, such as {@link #traceService}. The other
 * methods add paging, or return streamed responses as {@link Parts}. This example prints the log
 * records of the latest failed traces:
 *
 * {@snippet :
 * try (HeliographClient client = HeliographClient.connect("127.0.0.1:4319", Options.DEFAULT)) {
 *   SearchTracesRequest failed =
 *       SearchTracesRequest.newBuilder().setQuery("{ status = error }").setLimit(10).build();
 *   for (TraceSummary trace : client.tracePages(failed).next().getTracesList()) {
 *     String query = "trace:" + trace.getTraceId();
 *     try (Parts<SearchLogsResponse> parts =
 *         client.searchLogs(SearchLogsRequest.newBuilder().setQuery(query).build())) {
 *       parts.forEachRemaining(part -> System.out.println(part.getBatch()));
 *     }
 *   }
 * }
 * }
 */
public final class HeliographClient implements AutoCloseable {

  /** Larger than any message that the server sends. */
  private static final int MAX_MESSAGE_BYTES = 64 << 20;

  private static final long CLOSE_SECONDS = 5;

  private static final Metadata.Key<String> TENANT =
      Metadata.Key.of("x-scope-orgid", Metadata.ASCII_STRING_MARSHALLER);
  private static final Metadata.Key<String> CONSISTENCY =
      Metadata.Key.of("x-heliograph-consistency", Metadata.ASCII_STRING_MARSHALLER);

  private static final Metadata.Key<String> PRINCIPAL =
      Metadata.Key.of("x-heliograph-principal", Metadata.ASCII_STRING_MARSHALLER);

  private static final Metadata.Key<String> AUTHORIZATION =
      Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER);

  private static final Pattern ENCODED = Pattern.compile("[^ -~]+|%");
  private static final Pattern HEADER_VALUE = Pattern.compile("[ -~]*");
  private static final Pattern URL = Pattern.compile("(?i)http(s)?://([^/]+?(:\\d+)?)/?");

  private final ManagedChannel channel;
  private final Options options;
  private final boolean ownsChannel;
  private final ClientInterceptor headers;
  private final String authorization;
  private final List<ClientInterceptor> interceptors;

  private HeliographClient(
      ManagedChannel channel, Options options, String authorization, boolean ownsChannel) {
    this(channel, options, authorization, ownsChannel, List.of());
  }

  private HeliographClient(
      ManagedChannel channel,
      Options options,
      String authorization,
      boolean ownsChannel,
      List<ClientInterceptor> interceptors) {
    this.authorization = authorization;
    this.interceptors = interceptors;
    this.channel = channel;
    this.options = options;
    this.ownsChannel = ownsChannel;
    Metadata metadata = options.metadata();
    if (!authorization.isEmpty()) {
      metadata.put(AUTHORIZATION, authorization);
    }
    this.headers = MetadataUtils.newAttachHeadersInterceptor(metadata);
  }

  /**
   * Options that apply to every call.
   *
   * @param tenant the tenant; empty for the default tenant
   * @param isStrong whether reads wait until all previously acknowledged data is searchable
   * @param principal the name to record as the author of document changes; empty to send none
   */
  public record Options(Optional<String> tenant, boolean isStrong, Optional<String> principal) {

    /** The default tenant with eventual consistency: new data is normally visible within 1 s. */
    public static final Options DEFAULT = new Options(Optional.empty(), false);

    /** Creates options without a principal. */
    public Options(Optional<String> tenant, boolean isStrong) {
      this(tenant, isStrong, Optional.empty());
    }

    private Metadata metadata() {
      Metadata metadata = new Metadata();
      tenant.ifPresent(name -> metadata.put(TENANT, name));
      principal.ifPresent(name -> metadata.put(PRINCIPAL, encoded(name)));
      if (isStrong) {
        metadata.put(CONSISTENCY, "strong");
      }
      return metadata;
    }

    /**
     * Percent-encodes non-printable and non-ASCII characters and the percent sign, because gRPC
     * metadata must be ASCII.
     */
    private static String encoded(String name) {
      return ENCODED
          .matcher(name)
          .replaceAll(part -> URLEncoder.encode(part.group(), StandardCharsets.UTF_8));
    }
  }

  /**
   * Creates a client, which connects on the first call.
   *
   * @param address the server's query port: {@code HOST:PORT}, or an http or https URL
   */
  public static HeliographClient connect(String address, Options options) {
    return connect(address, options, Credentials.NONE);
  }

  /**
   * Creates a client for a server with TLS or authentication. A plain {@code HOST:PORT} uses TLS if
   * the credentials include CAs or a client certificate.
   */
  public static HeliographClient connect(String address, Options options, Credentials credentials) {
    Matcher url = URL.matcher(address);
    boolean isTls = credentials.isForTls();
    String target = address;
    if (url.matches()) {
      isTls = url.group(1) != null;
      target = url.group(2) + (url.group(3) != null ? "" : isTls ? ":443" : ":80");
    }
    ManagedChannel channel =
        NettyChannelBuilder.forTarget(
                target, isTls ? credentials.tls() : InsecureChannelCredentials.create())
            .maxInboundMessageSize(MAX_MESSAGE_BYTES)
            .build();
    return new HeliographClient(channel, options, credentials.authorization().orElse(""), true);
  }

  /**
   * Creates a client on an existing channel.
   *
   * @param channel the channel, which is closed with the client
   */
  public static HeliographClient on(ManagedChannel channel, Options options) {
    return new HeliographClient(channel, options, "", true);
  }

  /**
   * Returns a client that shares this connection but sends a different credential. The returned
   * client need not be closed, and stops working when this client is closed.
   *
   * @param authorization the value of the Authorization header; empty to send none
   * @throws IllegalArgumentException if the value is not printable ASCII
   */
  public HeliographClient withAuthorization(String authorization) {
    if (!HEADER_VALUE.matcher(authorization).matches()) {
      throw new IllegalArgumentException(
          "authorization: contains invalid characters (expected: printable ASCII)");
    }
    return new HeliographClient(channel, options, authorization, false, interceptors);
  }

  /** Returns a client like this one, whose {@link #close} leaves the connection open. */
  public HeliographClient shared() {
    return withAuthorization(authorization);
  }

  /**
   * Returns a client on this connection whose calls pass through an interceptor, in place of any
   * earlier one. Closing it has the same effect as closing this client.
   */
  public HeliographClient withInterceptor(ClientInterceptor interceptor) {
    return new HeliographClient(channel, options, authorization, ownsChannel, List.of(interceptor));
  }

  /**
   * Returns a stub of any service, with this client's connection, credentials and options. For
   * example: {@code client.stub(HostServiceGrpc::newBlockingStub).listHosts(request)}.
   */
  public <S extends AbstractStub<S>> S stub(Function<Channel, S> factory) {
    return factory
        .apply(ClientInterceptors.intercept(channel, interceptors))
        .withInterceptors(headers);
  }

  public AccessServiceGrpc.AccessServiceBlockingStub accessService() {
    return stub(AccessServiceGrpc::newBlockingStub);
  }

  public AdminServiceGrpc.AdminServiceBlockingStub adminService() {
    return stub(AdminServiceGrpc::newBlockingStub);
  }

  public AlertServiceGrpc.AlertServiceBlockingStub alertService() {
    return stub(AlertServiceGrpc::newBlockingStub);
  }

  public ClusterServiceGrpc.ClusterServiceBlockingStub clusterService() {
    return stub(ClusterServiceGrpc::newBlockingStub);
  }

  public CorrelationServiceGrpc.CorrelationServiceBlockingStub correlationService() {
    return stub(CorrelationServiceGrpc::newBlockingStub);
  }

  public DependencyServiceGrpc.DependencyServiceBlockingStub dependencyService() {
    return stub(DependencyServiceGrpc::newBlockingStub);
  }

  public DetectionServiceGrpc.DetectionServiceBlockingStub detectionService() {
    return stub(DetectionServiceGrpc::newBlockingStub);
  }

  public DocumentServiceGrpc.DocumentServiceBlockingStub documentService() {
    return stub(DocumentServiceGrpc::newBlockingStub);
  }

  public ErrorServiceGrpc.ErrorServiceBlockingStub errorService() {
    return stub(ErrorServiceGrpc::newBlockingStub);
  }

  public ExportServiceGrpc.ExportServiceBlockingStub exportService() {
    return stub(ExportServiceGrpc::newBlockingStub);
  }

  public HostServiceGrpc.HostServiceBlockingStub hostService() {
    return stub(HostServiceGrpc::newBlockingStub);
  }

  public IncidentServiceGrpc.IncidentServiceBlockingStub incidentService() {
    return stub(IncidentServiceGrpc::newBlockingStub);
  }

  public LogServiceGrpc.LogServiceBlockingStub logService() {
    return stub(LogServiceGrpc::newBlockingStub);
  }

  public MetricServiceGrpc.MetricServiceBlockingStub metricService() {
    return stub(MetricServiceGrpc::newBlockingStub);
  }

  public ProfileServiceGrpc.ProfileServiceBlockingStub profileService() {
    return stub(ProfileServiceGrpc::newBlockingStub);
  }

  public SecretServiceGrpc.SecretServiceBlockingStub secretService() {
    return stub(SecretServiceGrpc::newBlockingStub);
  }

  public SloServiceGrpc.SloServiceBlockingStub sloService() {
    return stub(SloServiceGrpc::newBlockingStub);
  }

  public TraceServiceGrpc.TraceServiceBlockingStub traceService() {
    return stub(TraceServiceGrpc::newBlockingStub);
  }

  /** Streams a trace. The last message contains the query statistics. */
  public Parts<GetTraceResponse> trace(String traceId) {
    GetTraceRequest request = GetTraceRequest.newBuilder().setTraceId(traceId).build();
    return new Parts<>(() -> traceService().getTrace(request));
  }

  /** Returns the critical path: the sequence of spans that determined the trace's duration. */
  public GetCriticalPathResponse criticalPath(String traceId) {
    return traceService()
        .getCriticalPath(GetCriticalPathRequest.newBuilder().setTraceId(traceId).build());
  }

  /**
   * Returns all matching traces, fetching pages on demand. The request's limit is the page size.
   */
  public Iterator<TraceSummary> searchTraces(SearchTracesRequest request) {
    Iterable<SearchTracesResponse> pages = () -> tracePages(request);
    return StreamSupport.stream(pages.spliterator(), false)
        .flatMap(page -> page.getTracesList().stream())
        .iterator();
  }

  /** Returns all matching traces as pages. Each page reports whether it is complete. */
  public Iterator<SearchTracesResponse> tracePages(SearchTracesRequest request) {
    return new TracePages(page -> traceService().searchTraces(page), request);
  }

  /** Streams one page of log records. The last message contains the cursor and the statistics. */
  public Parts<SearchLogsResponse> searchLogs(SearchLogsRequest request) {
    return new Parts<>(() -> logService().searchLogs(request));
  }

  /**
   * Streams all matching log records, fetching pages on demand. The request's limit is the page
   * size.
   */
  public Parts<SearchLogsResponse> searchAllLogs(SearchLogsRequest request) {
    return new Parts<>(() -> new LogPages(page -> logService().searchLogs(page), request));
  }

  /** Evaluates a LogQL query. Lines are streamed; series are returned in a single message. */
  public Parts<QueryLogsResponse> queryLogs(QueryLogsRequest request) {
    return new Parts<>(() -> logService().queryLogs(request));
  }

  /** Streams new log records (live tail) until the response is closed. */
  public Parts<TailLogsResponse> tailLogs(TailLogsRequest request) {
    return new Parts<>(() -> logService().tailLogs(request));
  }

  /** Streams new lines of a LogQL query (live tail) until the response is closed. */
  public Parts<TailLogLinesResponse> tailLogLines(TailLogLinesRequest request) {
    return new Parts<>(() -> logService().tailLogLines(request));
  }

  /** Streams series with their data points. The last message contains the query statistics. */
  public Parts<GetSeriesResponse> series(GetSeriesRequest request) {
    return new Parts<>(() -> metricService().getSeries(request));
  }

  /** Streams a trace's spans, log records, exemplars and metrics, followed by a summary. */
  public Parts<CorrelateResponse> correlate(CorrelateRequest request) {
    return new Parts<>(() -> correlationService().correlate(request));
  }

  /** Returns an incident with its history. */
  public GetIncidentResponse incident(String id) {
    return detectionService().getIncident(GetIncidentRequest.newBuilder().setId(id).build());
  }

  /** Returns the quality of anomaly detection, by service. */
  public GetDetectionHealthResponse detectionHealth() {
    return detectionService().getDetectionHealth(GetDetectionHealthRequest.getDefaultInstance());
  }

  /** Returns the time zone, holidays and short days that anomaly detection uses. */
  public TenantCalendar calendar() {
    return detectionService().getCalendar(GetCalendarRequest.getDefaultInstance()).getCalendar();
  }

  /** Lists the names of the secrets. */
  public ListSecretsResponse secrets() {
    return secretService().listSecrets(ListSecretsRequest.getDefaultInstance());
  }

  /** Returns the caller's identity as the server sees it. Also works without a credential. */
  public GetIdentityResponse identity() {
    return accessService().getIdentity(GetIdentityRequest.getDefaultInstance());
  }

  /** Returns the cluster's shard map. */
  public ListShardsResponse shards() {
    return clusterService().listShards(ListShardsRequest.getDefaultInstance());
  }

  /** Lists the tokens of the tenants that the caller administers. */
  public ListTokensResponse tokens() {
    return accessService().listTokens(ListTokensRequest.getDefaultInstance());
  }

  public GetStatusResponse status() {
    return adminService().getStatus(GetStatusRequest.getDefaultInstance());
  }

  /** Streams a slice of an export. The last message contains the query statistics. */
  public Parts<ReadExportResponse> readExport(ReadExportRequest request) {
    return new Parts<>(() -> exportService().readExport(request));
  }

  /** Waits until all acknowledged data is durable in the stores. */
  public void flush() {
    var _ = adminService().flush(FlushRequest.getDefaultInstance());
  }

  @Override
  public void close() {
    if (!ownsChannel) {
      return;
    }
    channel.shutdown();
    try {
      if (!channel.awaitTermination(CLOSE_SECONDS, TimeUnit.SECONDS)) {
        channel.shutdownNow();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      channel.shutdownNow();
    }
  }
}
