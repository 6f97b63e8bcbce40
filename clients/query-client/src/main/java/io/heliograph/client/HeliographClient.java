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
import io.heliograph.api.v1.AcknowledgeIncidentRequest;
import io.heliograph.api.v1.AcknowledgeIncidentResponse;
import io.heliograph.api.v1.AdminServiceGrpc;
import io.heliograph.api.v1.AlertServiceGrpc;
import io.heliograph.api.v1.AssignIncidentRequest;
import io.heliograph.api.v1.ChangeIncidentResponse;
import io.heliograph.api.v1.ChangeModelRequest;
import io.heliograph.api.v1.ChangeModelResponse;
import io.heliograph.api.v1.ChangeShardsRequest;
import io.heliograph.api.v1.ChangeShardsResponse;
import io.heliograph.api.v1.ClusterServiceGrpc;
import io.heliograph.api.v1.CommentOnIncidentRequest;
import io.heliograph.api.v1.CompareTracesRequest;
import io.heliograph.api.v1.CompareTracesResponse;
import io.heliograph.api.v1.CorrelateLogRecordRequest;
import io.heliograph.api.v1.CorrelateLogRecordResponse;
import io.heliograph.api.v1.CorrelateRequest;
import io.heliograph.api.v1.CorrelateResponse;
import io.heliograph.api.v1.CorrelateSeriesRequest;
import io.heliograph.api.v1.CorrelateSeriesResponse;
import io.heliograph.api.v1.CorrelationServiceGrpc;
import io.heliograph.api.v1.CreateNoteRequest;
import io.heliograph.api.v1.CreateNoteResponse;
import io.heliograph.api.v1.CreateTokenRequest;
import io.heliograph.api.v1.CreateTokenResponse;
import io.heliograph.api.v1.DeleteDataPointsRequest;
import io.heliograph.api.v1.DeleteDataPointsResponse;
import io.heliograph.api.v1.DeleteDocumentRequest;
import io.heliograph.api.v1.DeleteDocumentResponse;
import io.heliograph.api.v1.DeleteLogRecordsRequest;
import io.heliograph.api.v1.DeleteLogRecordsResponse;
import io.heliograph.api.v1.DeleteNoteRequest;
import io.heliograph.api.v1.DeleteNoteResponse;
import io.heliograph.api.v1.DeleteProfilesRequest;
import io.heliograph.api.v1.DeleteProfilesResponse;
import io.heliograph.api.v1.DeleteSecretRequest;
import io.heliograph.api.v1.DeleteSecretResponse;
import io.heliograph.api.v1.DeleteSpansRequest;
import io.heliograph.api.v1.DeleteSpansResponse;
import io.heliograph.api.v1.DependencyServiceGrpc;
import io.heliograph.api.v1.DetachSymptomRequest;
import io.heliograph.api.v1.DetectionServiceGrpc;
import io.heliograph.api.v1.DocumentInfo;
import io.heliograph.api.v1.DocumentServiceGrpc;
import io.heliograph.api.v1.DownloadProfileRequest;
import io.heliograph.api.v1.DownloadProfileResponse;
import io.heliograph.api.v1.ErrorServiceGrpc;
import io.heliograph.api.v1.ExplainRequest;
import io.heliograph.api.v1.ExplainResponse;
import io.heliograph.api.v1.ExportIncidentRequest;
import io.heliograph.api.v1.ExportIncidentResponse;
import io.heliograph.api.v1.ExportServiceGrpc;
import io.heliograph.api.v1.FindRootCauseRequest;
import io.heliograph.api.v1.FindRootCauseResponse;
import io.heliograph.api.v1.FlushRequest;
import io.heliograph.api.v1.GetCalendarRequest;
import io.heliograph.api.v1.GetChangesRequest;
import io.heliograph.api.v1.GetChangesResponse;
import io.heliograph.api.v1.GetCriticalPathRequest;
import io.heliograph.api.v1.GetCriticalPathResponse;
import io.heliograph.api.v1.GetDependencyRequest;
import io.heliograph.api.v1.GetDependencyResponse;
import io.heliograph.api.v1.GetDetectionHealthRequest;
import io.heliograph.api.v1.GetDetectionHealthResponse;
import io.heliograph.api.v1.GetDocumentRequest;
import io.heliograph.api.v1.GetDocumentResponse;
import io.heliograph.api.v1.GetErrorGroupRequest;
import io.heliograph.api.v1.GetErrorGroupResponse;
import io.heliograph.api.v1.GetErrorGroupingRequest;
import io.heliograph.api.v1.GetErrorGroupingResponse;
import io.heliograph.api.v1.GetExpectationRequest;
import io.heliograph.api.v1.GetExpectationResponse;
import io.heliograph.api.v1.GetHostRequest;
import io.heliograph.api.v1.GetHostResponse;
import io.heliograph.api.v1.GetIdentityRequest;
import io.heliograph.api.v1.GetIdentityResponse;
import io.heliograph.api.v1.GetIncidentRequest;
import io.heliograph.api.v1.GetIncidentResponse;
import io.heliograph.api.v1.GetIncidentTimelineRequest;
import io.heliograph.api.v1.GetIncidentTimelineResponse;
import io.heliograph.api.v1.GetLogFacetsRequest;
import io.heliograph.api.v1.GetLogFacetsResponse;
import io.heliograph.api.v1.GetLogPatternsRequest;
import io.heliograph.api.v1.GetLogPatternsResponse;
import io.heliograph.api.v1.GetOperationMetricsRequest;
import io.heliograph.api.v1.GetOperationMetricsResponse;
import io.heliograph.api.v1.GetProfileRequest;
import io.heliograph.api.v1.GetProfileResponse;
import io.heliograph.api.v1.GetQueryPlanRequest;
import io.heliograph.api.v1.GetQueryPlanResponse;
import io.heliograph.api.v1.GetQueueDelayRequest;
import io.heliograph.api.v1.GetQueueDelayResponse;
import io.heliograph.api.v1.GetSeriesExpectationRequest;
import io.heliograph.api.v1.GetSeriesExpectationResponse;
import io.heliograph.api.v1.GetSeriesRequest;
import io.heliograph.api.v1.GetSeriesResponse;
import io.heliograph.api.v1.GetServiceGraphRequest;
import io.heliograph.api.v1.GetServiceGraphResponse;
import io.heliograph.api.v1.GetSloRequest;
import io.heliograph.api.v1.GetSloResponse;
import io.heliograph.api.v1.GetStatusRequest;
import io.heliograph.api.v1.GetStatusResponse;
import io.heliograph.api.v1.GetTraceRequest;
import io.heliograph.api.v1.GetTraceResponse;
import io.heliograph.api.v1.HostServiceGrpc;
import io.heliograph.api.v1.ImportSlosRequest;
import io.heliograph.api.v1.ImportSlosResponse;
import io.heliograph.api.v1.IncidentServiceGrpc;
import io.heliograph.api.v1.LabelIncidentRequest;
import io.heliograph.api.v1.LabelIncidentResponse;
import io.heliograph.api.v1.LabelRootCauseRequest;
import io.heliograph.api.v1.LabelRootCauseResponse;
import io.heliograph.api.v1.ListAlertsRequest;
import io.heliograph.api.v1.ListAlertsResponse;
import io.heliograph.api.v1.ListAttributeKeysRequest;
import io.heliograph.api.v1.ListAttributeKeysResponse;
import io.heliograph.api.v1.ListAttributeValuesRequest;
import io.heliograph.api.v1.ListAttributeValuesResponse;
import io.heliograph.api.v1.ListDependenciesRequest;
import io.heliograph.api.v1.ListDependenciesResponse;
import io.heliograph.api.v1.ListDocumentVersionsRequest;
import io.heliograph.api.v1.ListDocumentVersionsResponse;
import io.heliograph.api.v1.ListDocumentsRequest;
import io.heliograph.api.v1.ListDocumentsResponse;
import io.heliograph.api.v1.ListErrorGroupsRequest;
import io.heliograph.api.v1.ListErrorGroupsResponse;
import io.heliograph.api.v1.ListFailingReceiversRequest;
import io.heliograph.api.v1.ListFailingReceiversResponse;
import io.heliograph.api.v1.ListHostsRequest;
import io.heliograph.api.v1.ListHostsResponse;
import io.heliograph.api.v1.ListIncidentsRequest;
import io.heliograph.api.v1.ListIncidentsResponse;
import io.heliograph.api.v1.ListLogFieldsRequest;
import io.heliograph.api.v1.ListLogFieldsResponse;
import io.heliograph.api.v1.ListMetricsRequest;
import io.heliograph.api.v1.ListMetricsResponse;
import io.heliograph.api.v1.ListNotesRequest;
import io.heliograph.api.v1.ListNotesResponse;
import io.heliograph.api.v1.ListOperationsRequest;
import io.heliograph.api.v1.ListOperationsResponse;
import io.heliograph.api.v1.ListProfileTypesRequest;
import io.heliograph.api.v1.ListProfileTypesResponse;
import io.heliograph.api.v1.ListSecretsRequest;
import io.heliograph.api.v1.ListSecretsResponse;
import io.heliograph.api.v1.ListServicesRequest;
import io.heliograph.api.v1.ListServicesResponse;
import io.heliograph.api.v1.ListShardsRequest;
import io.heliograph.api.v1.ListShardsResponse;
import io.heliograph.api.v1.ListSlosRequest;
import io.heliograph.api.v1.ListSlosResponse;
import io.heliograph.api.v1.ListSlowQueriesRequest;
import io.heliograph.api.v1.ListSlowQueriesResponse;
import io.heliograph.api.v1.ListTokensRequest;
import io.heliograph.api.v1.ListTokensResponse;
import io.heliograph.api.v1.LogServiceGrpc;
import io.heliograph.api.v1.MergeErrorGroupsRequest;
import io.heliograph.api.v1.MergeErrorGroupsResponse;
import io.heliograph.api.v1.MergeIncidentsRequest;
import io.heliograph.api.v1.MetricServiceGrpc;
import io.heliograph.api.v1.NoteServiceGrpc;
import io.heliograph.api.v1.PinToIncidentRequest;
import io.heliograph.api.v1.PlanExportRequest;
import io.heliograph.api.v1.PlanExportResponse;
import io.heliograph.api.v1.PreviewDeletionRequest;
import io.heliograph.api.v1.PreviewDeletionResponse;
import io.heliograph.api.v1.PreviewRuleRequest;
import io.heliograph.api.v1.PreviewRuleResponse;
import io.heliograph.api.v1.PreviewSilenceRequest;
import io.heliograph.api.v1.PreviewSilenceResponse;
import io.heliograph.api.v1.PreviewSloRequest;
import io.heliograph.api.v1.PreviewSloResponse;
import io.heliograph.api.v1.ProfileServiceGrpc;
import io.heliograph.api.v1.PutDocumentRequest;
import io.heliograph.api.v1.PutDocumentResponse;
import io.heliograph.api.v1.PutSecretRequest;
import io.heliograph.api.v1.PutSecretResponse;
import io.heliograph.api.v1.QueryLogsRequest;
import io.heliograph.api.v1.QueryLogsResponse;
import io.heliograph.api.v1.QueryRequest;
import io.heliograph.api.v1.QueryResponse;
import io.heliograph.api.v1.QueryTraceMetricsRequest;
import io.heliograph.api.v1.QueryTraceMetricsResponse;
import io.heliograph.api.v1.RankSpansRequest;
import io.heliograph.api.v1.RankSpansResponse;
import io.heliograph.api.v1.RankStatementsRequest;
import io.heliograph.api.v1.RankStatementsResponse;
import io.heliograph.api.v1.ReadExportRequest;
import io.heliograph.api.v1.ReadExportResponse;
import io.heliograph.api.v1.RemoveFromIncidentRequest;
import io.heliograph.api.v1.ReopenIncidentRequest;
import io.heliograph.api.v1.ResolveIncidentRequest;
import io.heliograph.api.v1.RevokeTokenRequest;
import io.heliograph.api.v1.RevokeTokenResponse;
import io.heliograph.api.v1.SearchLogsRequest;
import io.heliograph.api.v1.SearchLogsResponse;
import io.heliograph.api.v1.SearchTracesRequest;
import io.heliograph.api.v1.SearchTracesResponse;
import io.heliograph.api.v1.SecretServiceGrpc;
import io.heliograph.api.v1.SetCalendarRequest;
import io.heliograph.api.v1.SetCalendarResponse;
import io.heliograph.api.v1.SloServiceGrpc;
import io.heliograph.api.v1.TailLogLinesRequest;
import io.heliograph.api.v1.TailLogLinesResponse;
import io.heliograph.api.v1.TailLogsRequest;
import io.heliograph.api.v1.TailLogsResponse;
import io.heliograph.api.v1.TenantCalendar;
import io.heliograph.api.v1.TestReceiverRequest;
import io.heliograph.api.v1.TestReceiverResponse;
import io.heliograph.api.v1.TraceServiceGrpc;
import io.heliograph.api.v1.TraceSummary;
import io.heliograph.api.v1.UnmergeErrorGroupsRequest;
import io.heliograph.api.v1.UnmergeErrorGroupsResponse;
import io.heliograph.api.v1.UpdateErrorGroupRequest;
import io.heliograph.api.v1.UpdateErrorGroupResponse;
import io.heliograph.api.v1.UpdateErrorGroupingRequest;
import io.heliograph.api.v1.UpdateErrorGroupingResponse;
import io.heliograph.api.v1.UpdateErrorNotificationsRequest;
import io.heliograph.api.v1.UpdateErrorNotificationsResponse;
import io.heliograph.api.v1.UpdateNoteRequest;
import io.heliograph.api.v1.UpdateNoteResponse;
import io.heliograph.api.v1.WatchDocumentsRequest;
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
 * Credentials}. Streamed responses are returned as {@link Parts}. This example prints the log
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

  private AccessServiceGrpc.AccessServiceBlockingStub access() {
    return stub(AccessServiceGrpc::newBlockingStub);
  }

  private TraceServiceGrpc.TraceServiceBlockingStub traces() {
    return stub(TraceServiceGrpc::newBlockingStub);
  }

  private LogServiceGrpc.LogServiceBlockingStub logs() {
    return stub(LogServiceGrpc::newBlockingStub);
  }

  private MetricServiceGrpc.MetricServiceBlockingStub metrics() {
    return stub(MetricServiceGrpc::newBlockingStub);
  }

  private CorrelationServiceGrpc.CorrelationServiceBlockingStub correlation() {
    return stub(CorrelationServiceGrpc::newBlockingStub);
  }

  private DetectionServiceGrpc.DetectionServiceBlockingStub detection() {
    return stub(DetectionServiceGrpc::newBlockingStub);
  }

  private IncidentServiceGrpc.IncidentServiceBlockingStub incidentStub() {
    return stub(IncidentServiceGrpc::newBlockingStub);
  }

  private DocumentServiceGrpc.DocumentServiceBlockingStub documentStub() {
    return stub(DocumentServiceGrpc::newBlockingStub);
  }

  private ErrorServiceGrpc.ErrorServiceBlockingStub errors() {
    return stub(ErrorServiceGrpc::newBlockingStub);
  }

  private NoteServiceGrpc.NoteServiceBlockingStub noteStub() {
    return stub(NoteServiceGrpc::newBlockingStub);
  }

  private SecretServiceGrpc.SecretServiceBlockingStub secretStub() {
    return stub(SecretServiceGrpc::newBlockingStub);
  }

  private AlertServiceGrpc.AlertServiceBlockingStub alertStub() {
    return stub(AlertServiceGrpc::newBlockingStub);
  }

  private SloServiceGrpc.SloServiceBlockingStub sloStub() {
    return stub(SloServiceGrpc::newBlockingStub);
  }

  private AdminServiceGrpc.AdminServiceBlockingStub admin() {
    return stub(AdminServiceGrpc::newBlockingStub);
  }

  /** Streams a trace. The last message contains the query statistics. */
  public Parts<GetTraceResponse> trace(String traceId) {
    GetTraceRequest request = GetTraceRequest.newBuilder().setTraceId(traceId).build();
    return new Parts<>(() -> traces().getTrace(request));
  }

  /** Returns the critical path: the sequence of spans that determined the trace's duration. */
  public GetCriticalPathResponse criticalPath(String traceId) {
    return traces()
        .getCriticalPath(GetCriticalPathRequest.newBuilder().setTraceId(traceId).build());
  }

  /** Compares a trace with another trace or with a set of similar traces. */
  public CompareTracesResponse compareTraces(CompareTracesRequest request) {
    return traces().compareTraces(request);
  }

  /** Ranks each span of a trace against all spans of the same operation. */
  public RankSpansResponse rankSpans(RankSpansRequest request) {
    return traces().rankSpans(request);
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
    return new TracePages(page -> traces().searchTraces(page), request);
  }

  /** Lists hosts or pods with their usage and services. */
  public ListHostsResponse hosts(ListHostsRequest request) {
    return stub(HostServiceGrpc::newBlockingStub).listHosts(request);
  }

  /** Returns the usage of one host or pod over time. */
  public GetHostResponse host(GetHostRequest request) {
    return stub(HostServiceGrpc::newBlockingStub).getHost(request);
  }

  /** Lists the services that have profiles, with their types. */
  public ListProfileTypesResponse profileTypes(ListProfileTypesRequest request) {
    return stub(ProfileServiceGrpc::newBlockingStub).listProfileTypes(request);
  }

  /**
   * Merges samples into a flame graph and a list of functions, and can compare them with a
   * baseline.
   */
  public GetProfileResponse profile(GetProfileRequest request) {
    return stub(ProfileServiceGrpc::newBlockingStub).getProfile(request);
  }

  /** Merges samples into a pprof file. */
  public DownloadProfileResponse downloadProfile(DownloadProfileRequest request) {
    return stub(ProfileServiceGrpc::newBlockingStub).downloadProfile(request);
  }

  /** Evaluates a TraceQL metrics query. */
  public QueryTraceMetricsResponse traceMetrics(QueryTraceMetricsRequest request) {
    return traces().queryTraceMetrics(request);
  }

  public ListServicesResponse services(ListServicesRequest request) {
    return traces().listServices(request);
  }

  public ListOperationsResponse operations(ListOperationsRequest request) {
    return traces().listOperations(request);
  }

  /** Returns the rate, errors and duration (RED metrics) of operations. */
  public GetOperationMetricsResponse operationMetrics(GetOperationMetricsRequest request) {
    return traces().getOperationMetrics(request);
  }

  /** Returns the graph of calls between services. */
  public GetServiceGraphResponse serviceGraph(GetServiceGraphRequest request) {
    return traces().getServiceGraph(request);
  }

  /** Lists databases, queues and external hosts. */
  public ListDependenciesResponse dependencies(ListDependenciesRequest request) {
    return dependencyService().listDependencies(request);
  }

  /** Returns the metrics and callers of a database, queue or external host. */
  public GetDependencyResponse dependency(GetDependencyRequest request) {
    return dependencyService().getDependency(request);
  }

  /** Ranks the statements of a dependency by total duration, and finds N+1 patterns. */
  public RankStatementsResponse statements(RankStatementsRequest request) {
    return dependencyService().rankStatements(request);
  }

  /** Returns the time from send to processing for the messages of a queue. */
  public GetQueueDelayResponse queueDelay(GetQueueDelayRequest request) {
    return dependencyService().getQueueDelay(request);
  }

  private DependencyServiceGrpc.DependencyServiceBlockingStub dependencyService() {
    return stub(DependencyServiceGrpc::newBlockingStub);
  }

  /** Lists span attribute keys. */
  public ListAttributeKeysResponse attributeKeys(ListAttributeKeysRequest request) {
    return traces().listAttributeKeys(request);
  }

  /** Lists the most frequent values of a span attribute. */
  public ListAttributeValuesResponse attributeValues(ListAttributeValuesRequest request) {
    return traces().listAttributeValues(request);
  }

  /** Streams one page of log records. The last message contains the cursor and the statistics. */
  public Parts<SearchLogsResponse> searchLogs(SearchLogsRequest request) {
    return new Parts<>(() -> logs().searchLogs(request));
  }

  /**
   * Streams all matching log records, fetching pages on demand. The request's limit is the page
   * size.
   */
  public Parts<SearchLogsResponse> searchAllLogs(SearchLogsRequest request) {
    return new Parts<>(() -> new LogPages(page -> logs().searchLogs(page), request));
  }

  /** Evaluates a LogQL query. Lines are streamed; series are returned in a single message. */
  public Parts<QueryLogsResponse> queryLogs(QueryLogsRequest request) {
    return new Parts<>(() -> logs().queryLogs(request));
  }

  /** Streams new log records (live tail) until the response is closed. */
  public Parts<TailLogsResponse> tailLogs(TailLogsRequest request) {
    return new Parts<>(() -> logs().tailLogs(request));
  }

  /** Streams new lines of a LogQL query (live tail) until the response is closed. */
  public Parts<TailLogLinesResponse> tailLogLines(TailLogLinesRequest request) {
    return new Parts<>(() -> logs().tailLogLines(request));
  }

  /** Groups the matching log records into message patterns. */
  public GetLogPatternsResponse logPatterns(GetLogPatternsRequest request) {
    return logs().getLogPatterns(request);
  }

  /** Returns the most frequent field values among the matching log records. */
  public GetLogFacetsResponse logFacets(GetLogFacetsRequest request) {
    return logs().getLogFacets(request);
  }

  /** Lists log record attribute keys. */
  public ListLogFieldsResponse logFields(ListLogFieldsRequest request) {
    return logs().listLogFields(request);
  }

  public ListMetricsResponse listMetrics(ListMetricsRequest request) {
    return metrics().listMetrics(request);
  }

  /** Streams series with their data points. The last message contains the query statistics. */
  public Parts<GetSeriesResponse> series(GetSeriesRequest request) {
    return new Parts<>(() -> metrics().getSeries(request));
  }

  /** Evaluates a PromQL expression. */
  public QueryResponse queryMetrics(QueryRequest request) {
    return metrics().query(request);
  }

  /** Streams a trace's spans, log records, exemplars and metrics, followed by a summary. */
  public Parts<CorrelateResponse> correlate(CorrelateRequest request) {
    return new Parts<>(() -> correlation().correlate(request));
  }

  /** Returns a log record's trace and the surrounding log records. */
  public CorrelateLogRecordResponse correlateLogRecord(CorrelateLogRecordRequest request) {
    return correlation().correlateLogRecord(request);
  }

  /** Returns the traces and log records related to the selected series. */
  public CorrelateSeriesResponse correlateSeries(CorrelateSeriesRequest request) {
    return correlation().correlateSeries(request);
  }

  /** Compares a time range with an earlier one and returns the changes. */
  public GetChangesResponse changes(GetChangesRequest request) {
    return correlation().getChanges(request);
  }

  /** Returns the services and dependencies that may have caused a problem in a time range. */
  public FindRootCauseResponse rootCause(FindRootCauseRequest request) {
    return correlation().findRootCause(request);
  }

  /** Returns the attributes that distinguish two sets of spans or log records. */
  public ExplainResponse explain(ExplainRequest request) {
    return correlation().explain(request);
  }

  /** Lists closed and open incidents. */
  public ListIncidentsResponse incidents(ListIncidentsRequest request) {
    return detection().listIncidents(request);
  }

  /** Returns an incident with its history. */
  public GetIncidentResponse incident(String id) {
    return detection().getIncident(GetIncidentRequest.newBuilder().setId(id).build());
  }

  /** Records feedback on an incident, which anomaly detection uses to adjust itself. */
  public LabelIncidentResponse labelIncident(LabelIncidentRequest request) {
    return detection().labelIncident(request);
  }

  /** Records that the caller is working on an incident, or withdraws that. */
  public AcknowledgeIncidentResponse acknowledgeIncident(AcknowledgeIncidentRequest request) {
    return detection().acknowledgeIncident(request);
  }

  /** Returns everything that happened in an incident, in order. */
  public GetIncidentTimelineResponse incidentTimeline(GetIncidentTimelineRequest request) {
    return incidentStub().getIncidentTimeline(request);
  }

  /** Returns the draft of a post-mortem as Markdown. */
  public ExportIncidentResponse exportIncident(ExportIncidentRequest request) {
    return incidentStub().exportIncident(request);
  }

  /** Lists the alerts that fire. */
  public ListAlertsResponse alerts(ListAlertsRequest request) {
    return incidentStub().listAlerts(request);
  }

  /** Sets or removes the assignee of an incident. */
  public ChangeIncidentResponse assignIncident(AssignIncidentRequest request) {
    return incidentStub().assignIncident(request);
  }

  /** Adds a comment to an incident. */
  public ChangeIncidentResponse commentOnIncident(CommentOnIncidentRequest request) {
    return incidentStub().commentOnIncident(request);
  }

  /** Pins a trace, a log record or a chart to an incident. */
  public ChangeIncidentResponse pinToIncident(PinToIncidentRequest request) {
    return incidentStub().pinToIncident(request);
  }

  /** Removes a comment or a pin. */
  public ChangeIncidentResponse removeFromIncident(RemoveFromIncidentRequest request) {
    return incidentStub().removeFromIncident(request);
  }

  /** Resolves an incident. It reopens if its fault continues. */
  public ChangeIncidentResponse resolveIncident(ResolveIncidentRequest request) {
    return incidentStub().resolveIncident(request);
  }

  /** Reopens a resolved incident. */
  public ChangeIncidentResponse reopenIncident(ReopenIncidentRequest request) {
    return incidentStub().reopenIncident(request);
  }

  /** Merges one incident into another. */
  public ChangeIncidentResponse mergeIncidents(MergeIncidentsRequest request) {
    return incidentStub().mergeIncidents(request);
  }

  /** Moves a symptom to an incident of its own. */
  public ChangeIncidentResponse detachSymptom(DetachSymptomRequest request) {
    return incidentStub().detachSymptom(request);
  }

  /** Confirms or corrects the root cause of an incident. */
  public LabelRootCauseResponse labelRootCause(LabelRootCauseRequest request) {
    return detection().labelRootCause(request);
  }

  /** Returns anomaly detection's baseline together with the observed values. */
  public GetExpectationResponse expectation(GetExpectationRequest request) {
    return detection().getExpectation(request);
  }

  /** Returns the baseline and the observed values for the series of a PromQL expression. */
  public GetSeriesExpectationResponse seriesExpectation(GetSeriesExpectationRequest request) {
    return detection().getSeriesExpectation(request);
  }

  /** Returns the quality of anomaly detection, by service. */
  public GetDetectionHealthResponse detectionHealth() {
    return detection().getDetectionHealth(GetDetectionHealthRequest.getDefaultInstance());
  }

  /** Starts, advances or ends the trial of a candidate anomaly detection model, or rolls back. */
  public ChangeModelResponse changeModel(ChangeModelRequest request) {
    return detection().changeModel(request);
  }

  /** Returns the time zone, holidays and short days that anomaly detection uses. */
  public TenantCalendar calendar() {
    return detection().getCalendar(GetCalendarRequest.getDefaultInstance()).getCalendar();
  }

  /** Replaces the calendar of anomaly detection. */
  public SetCalendarResponse setCalendar(SetCalendarRequest request) {
    return detection().setCalendar(request);
  }

  /** Returns a stored document, such as a dashboard. */
  public GetDocumentResponse document(GetDocumentRequest request) {
    return documentStub().getDocument(request);
  }

  /** Lists documents. */
  public ListDocumentsResponse documents(ListDocumentsRequest request) {
    return documentStub().listDocuments(request);
  }

  /** Creates or updates a document. Fails with ABORTED on a version conflict. */
  public PutDocumentResponse putDocument(PutDocumentRequest request) {
    return documentStub().putDocument(request);
  }

  /** Deletes a document. Its version history is kept. */
  public DeleteDocumentResponse deleteDocument(DeleteDocumentRequest request) {
    return documentStub().deleteDocument(request);
  }

  /** Lists the latest versions of a document. */
  public ListDocumentVersionsResponse documentVersions(ListDocumentVersionsRequest request) {
    return documentStub().listDocumentVersions(request);
  }

  /** Streams document changes until the response is closed. */
  public Parts<DocumentInfo> watchDocuments(WatchDocumentsRequest request) {
    return new Parts<>(() -> documentStub().watchDocuments(request));
  }

  /** Creates or updates a secret. No API call returns a secret's value. */
  public PutSecretResponse putSecret(PutSecretRequest request) {
    return secretStub().putSecret(request);
  }

  public DeleteSecretResponse deleteSecret(DeleteSecretRequest request) {
    return secretStub().deleteSecret(request);
  }

  /** Lists the names of the secrets. */
  public ListSecretsResponse secrets() {
    return secretStub().listSecrets(ListSecretsRequest.getDefaultInstance());
  }

  /** Lists the error groups of a time range, the most frequent first. */
  public ListErrorGroupsResponse errorGroups(ListErrorGroupsRequest request) {
    return errors().listErrorGroups(request);
  }

  /** Returns an error group with a stack trace and example traces. */
  public GetErrorGroupResponse errorGroup(GetErrorGroupRequest request) {
    return errors().getErrorGroup(request);
  }

  /** Resolves, ignores or reopens an error group. */
  public UpdateErrorGroupResponse updateErrorGroup(UpdateErrorGroupRequest request) {
    return errors().updateErrorGroup(request);
  }

  /** Merges error groups into one. */
  public MergeErrorGroupsResponse mergeErrorGroups(MergeErrorGroupsRequest request) {
    return errors().mergeErrorGroups(request);
  }

  /** Removes members from their merged error groups. */
  public UnmergeErrorGroupsResponse unmergeErrorGroups(UnmergeErrorGroupsRequest request) {
    return errors().unmergeErrorGroups(request);
  }

  /** Returns the tenant's settings for grouping errors. */
  public GetErrorGroupingResponse errorGrouping(GetErrorGroupingRequest request) {
    return errors().getErrorGrouping(request);
  }

  /** Replaces the tenant's settings for grouping errors. */
  public UpdateErrorGroupingResponse updateErrorGrouping(UpdateErrorGroupingRequest request) {
    return errors().updateErrorGrouping(request);
  }

  /** Selects whether new and regressed error groups notify the receivers. */
  public UpdateErrorNotificationsResponse updateErrorNotifications(
      UpdateErrorNotificationsRequest request) {
    return errors().updateErrorNotifications(request);
  }

  /** Creates a note (chart annotation) for a time or a time range. */
  public CreateNoteResponse createNote(CreateNoteRequest request) {
    return noteStub().createNote(request);
  }

  public UpdateNoteResponse updateNote(UpdateNoteRequest request) {
    return noteStub().updateNote(request);
  }

  public DeleteNoteResponse deleteNote(DeleteNoteRequest request) {
    return noteStub().deleteNote(request);
  }

  /** Lists the notes that overlap a time range. */
  public ListNotesResponse notes(ListNotesRequest request) {
    return noteStub().listNotes(request);
  }

  /** Evaluates a rule on past data and returns when it would have fired. */
  public PreviewRuleResponse previewRule(PreviewRuleRequest request) {
    return alertStub().previewRule(request);
  }

  /** Returns the alerts, open incidents and rules that a silence would match now. */
  public PreviewSilenceResponse previewSilence(PreviewSilenceRequest request) {
    return alertStub().previewSilence(request);
  }

  /** Lists service level objectives (SLOs) with their status. */
  public ListSlosResponse slos(ListSlosRequest request) {
    return sloStub().listSlos(request);
  }

  /** Returns the status and history of an SLO. */
  public GetSloResponse slo(GetSloRequest request) {
    return sloStub().getSlo(request);
  }

  /** Evaluates an SLO on past data, without saving it. */
  public PreviewSloResponse previewSlo(PreviewSloRequest request) {
    return sloStub().previewSlo(request);
  }

  /** Saves the SLOs of OpenSLO files. */
  public ImportSlosResponse importSlos(ImportSlosRequest request) {
    return sloStub().importSlos(request);
  }

  /** Sends a test notification to an alert receiver. */
  public TestReceiverResponse testReceiver(TestReceiverRequest request) {
    return alertStub().testReceiver(request);
  }

  /** Lists the alert receivers whose notifications fail. */
  public ListFailingReceiversResponse listFailingReceivers(ListFailingReceiversRequest request) {
    return alertStub().listFailingReceivers(request);
  }

  /** Returns the caller's identity as the server sees it. Also works without a credential. */
  public GetIdentityResponse identity() {
    return access().getIdentity(GetIdentityRequest.getDefaultInstance());
  }

  /** Creates a token. Only this response contains the token's secret. */
  public CreateTokenResponse createToken(CreateTokenRequest request) {
    return access().createToken(request);
  }

  /** Returns the cluster's shard map. */
  public ListShardsResponse shards() {
    return stub(ClusterServiceGrpc::newBlockingStub)
        .listShards(ListShardsRequest.getDefaultInstance());
  }

  /** Adds shards, or stops sending new data to them. Adding takes a few seconds. */
  public ChangeShardsResponse changeShards(ChangeShardsRequest request) {
    return stub(ClusterServiceGrpc::newBlockingStub).changeShards(request);
  }

  /** Lists the tokens of the tenants that the caller administers. */
  public ListTokensResponse tokens() {
    return access().listTokens(ListTokensRequest.getDefaultInstance());
  }

  /** Revokes a token immediately. */
  public RevokeTokenResponse revokeToken(RevokeTokenRequest request) {
    return access().revokeToken(request);
  }

  public GetStatusResponse status() {
    return admin().getStatus(GetStatusRequest.getDefaultInstance());
  }

  /** Returns a query's execution plan. */
  public GetQueryPlanResponse queryPlan(GetQueryPlanRequest request) {
    return admin().getQueryPlan(request);
  }

  /** Lists queries that were slow or stopped early, newest first. */
  public ListSlowQueriesResponse slowQueries(ListSlowQueriesRequest request) {
    return admin().listSlowQueries(request);
  }

  /** Counts the items of an export, and divides their time range into slices. */
  public PlanExportResponse planExport(PlanExportRequest request) {
    return stub(ExportServiceGrpc::newBlockingStub).planExport(request);
  }

  /** Streams a slice of an export. The last message contains the query statistics. */
  public Parts<ReadExportResponse> readExport(ReadExportRequest request) {
    return new Parts<>(() -> stub(ExportServiceGrpc::newBlockingStub).readExport(request));
  }

  /** Waits until all acknowledged data is durable in the stores. */
  public void flush() {
    var _ = admin().flush(FlushRequest.getDefaultInstance());
  }

  /** Permanently deletes spans. */
  public DeleteSpansResponse deleteSpans(DeleteSpansRequest request) {
    return admin().deleteSpans(request);
  }

  /** Permanently deletes data points. */
  public DeleteDataPointsResponse deleteDataPoints(DeleteDataPointsRequest request) {
    return admin().deleteDataPoints(request);
  }

  /** Permanently deletes samples of profiles. */
  public DeleteProfilesResponse deleteProfiles(DeleteProfilesRequest request) {
    return admin().deleteProfiles(request);
  }

  /** Counts the items that a deletion would remove, and returns examples. Changes nothing. */
  public PreviewDeletionResponse previewDeletion(PreviewDeletionRequest request) {
    return admin().previewDeletion(request);
  }

  /** Permanently deletes log records. */
  public DeleteLogRecordsResponse deleteLogRecords(DeleteLogRecordsRequest request) {
    return admin().deleteLogRecords(request);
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
