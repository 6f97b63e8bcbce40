package io.heliograph.gateway.loki;

import com.linecorp.armeria.common.HttpMethod;
import com.linecorp.armeria.common.HttpRequest;
import com.linecorp.armeria.common.HttpResponse;
import com.linecorp.armeria.common.HttpStatus;
import com.linecorp.armeria.common.MediaType;
import com.linecorp.armeria.common.QueryParams;
import com.linecorp.armeria.server.HttpService;
import com.linecorp.armeria.server.ServerBuilder;
import com.linecorp.armeria.server.ServiceRequestContext;
import io.grpc.Channel;
import io.heliograph.gateway.bridge.ApiCalls;
import io.heliograph.gateway.bridge.CacheBypass;
import io.heliograph.gateway.bridge.GrpcErrors;
import io.heliograph.gateway.bridge.HiddenWarnings;
import io.heliograph.query.call.RequestBodies;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Loki's HTTP query API under {@code /loki}, which clients use as Loki's base URL. Parameters may
 * be in the URL, a posted form, or both. As in Loki, unknown parameters are ignored. Thread-safe.
 */
public final class LokiPaths {

  private static final String ROOT = "/loki";
  private static final String API = ROOT + "/loki/api/v1";
  private static final Set<HttpMethod> METHODS = Set.of(HttpMethod.GET, HttpMethod.POST);

  /** The header with which a client requests categorized labels. */
  private static final String ENCODING_FLAGS = "x-loki-response-encoding-flags";

  /** With the value {@code estimate}, metric queries and lists of streams may use a sample. */
  private static final String ACCURACY = "x-heliograph-accuracy";

  private static final Pattern DRILLDOWN = Pattern.compile("(?i)source=grafana-lokiexplore-app");

  private final Channel channel;
  private final InstantSource clock;

  /**
   * @param channel an in-process channel to the gRPC API
   * @param clock provides the current time for default ranges
   */
  public LokiPaths(Channel channel, InstantSource clock) {
    this.channel = channel;
    this.clock = clock;
  }

  /** A route handler, which builds a response from API calls. */
  @FunctionalInterface
  private interface RouteHandler {
    HttpResponse handle(ApiCalls calls, LokiParameters parameters);
  }

  /** Adds the routes to a server. */
  public void install(ServerBuilder builder) {
    // Panels show the warnings of queries, but Logs Drilldown drops those of these paths.
    HiddenWarnings.declare(builder, "Grafana", API, "/(index/\\w+|patterns)");
    add(builder, "/query", LokiQueryPaths::instant);
    add(builder, "/query_range", LokiQueryPaths::range);
    add(builder, "/format_query", LokiQueryPaths::format);
    add(builder, "/labels", StreamPaths::labels);
    add(builder, "/label/{name}/values", StreamPaths::values);
    add(builder, "/series", StreamPaths::series);
    add(builder, "/index/stats", StreamPaths::statistics);
    add(builder, "/index/volume", VolumePaths::volume);
    add(builder, "/index/volume_range", VolumePaths::volumes);
    add(builder, "/detected_labels", DetectedLabels::labels);
    add(builder, "/detected_fields", FieldPaths::fields);
    add(builder, "/detected_field/{name}/values", FieldPaths::values);
    add(builder, "/patterns", PatternPaths::patterns);
    add(builder, "/drilldown-limits", (calls, parameters) -> LokiCapabilities.limits());
    add(builder, "/status/buildinfo", (calls, parameters) -> LokiCapabilities.build());
    builder.service(
        API + "/tail",
        new TailPath(channel, context -> parameters(context, QueryParams.of())).service());
    installDeletion(builder);
    // Grafana looks here for the rules of Loki's ruler. Our rules are under /prometheus.
    builder.route().get(ROOT + "/prometheus/api/v1/rules").build(LokiCapabilities.none("groups"));
    builder.route().get(ROOT + "/prometheus/api/v1/alerts").build(LokiCapabilities.none("alerts"));
    builder.service(ROOT + "/ready", (context, request) -> text(HttpStatus.OK, "ready"));
    builder.serviceUnder(ROOT, LokiPaths::notServed);
  }

  /** Deletions are synchronous, so none is ever listed or can be cancelled. */
  private void installDeletion(ServerBuilder builder) {
    String path = API + "/delete";
    builder.route().post(path).put(path).build(new DeletePath(channel, clock));
    builder.route().get(path).build((context, request) -> HttpResponse.of(MediaType.JSON, "[]"));
    builder
        .route()
        .delete(path)
        .build((context, request) ->
            text(HttpStatus.NOT_FOUND, "no pending deletion to cancel: deletions are synchronous"));
  }

  private void add(ServerBuilder builder, String name, RouteHandler path) {
    builder.route().path(API + name).methods(METHODS).build(service(path));
  }

  private HttpService service(RouteHandler path) {
    return (context, request) ->
        request.method() == HttpMethod.POST
            ? HttpResponse.of(
                RequestBodies.aggregate(context, request, GrpcErrors::text)
                    .thenApply(body ->
                        respond(path, context, QueryParams.fromQueryString(body.contentUtf8()))))
            : respond(path, context, QueryParams.of());
  }

  private HttpResponse respond(
      RouteHandler path, ServiceRequestContext context, QueryParams posted) {
    CacheBypass.readForm(context, posted);
    LokiParameters parameters = parameters(context, posted);
    return ApiCalls.respond(
        channel, context, calls -> path.handle(calls, parameters), GrpcErrors::text);
  }

  private LokiParameters parameters(ServiceRequestContext context, QueryParams posted) {
    String flags = context.request().headers().get(ENCODING_FLAGS, "");
    return new LokiParameters(
        QueryParams.builder()
            .add(context.pathParams().entrySet())
            .add(posted)
            .add(context.queryParams())
            .build(),
        clock.instant(),
        Arrays.asList(flags.split("\\s*,\\s*", -1)).contains(LokiQueryPaths.CATEGORIZED),
        "estimate".equalsIgnoreCase(context.request().headers().get(ACCURACY)),
        DRILLDOWN.matcher(context.request().headers().get("x-query-tags", "")).find());
  }

  private static HttpResponse notServed(ServiceRequestContext context, HttpRequest request) {
    // Grafana recognizes this wording to mean that rules cannot be edited here.
    return text(HttpStatus.NOT_FOUND, "page not found: " + request.method() + " " + context.path());
  }

  private static HttpResponse text(HttpStatus status, String text) {
    return HttpResponse.of(status, MediaType.PLAIN_TEXT_UTF_8, text);
  }
}
