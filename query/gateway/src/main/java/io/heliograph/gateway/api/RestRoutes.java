package io.heliograph.gateway.api;

import com.google.protobuf.Message;
import com.linecorp.armeria.common.HttpMethod;
import com.linecorp.armeria.common.HttpResponse;
import com.linecorp.armeria.server.HttpService;
import com.linecorp.armeria.server.ServerBuilder;
import io.grpc.MethodDescriptor;
import io.heliograph.gateway.bridge.CallBridge;
import io.heliograph.gateway.bridge.GrpcErrors;
import io.heliograph.gateway.bridge.StreamFormat;
import java.util.function.Function;

/**
 * Adds {@code GET} routes that each map to one API call. Unknown parameters are rejected. Confined
 * to the thread that builds the server.
 */
final class RestRoutes {

  static final String ROOT = "/api/heliograph/v1";

  private final ServerBuilder builder;
  private final CallBridge bridge;

  RestRoutes(ServerBuilder builder, CallBridge bridge) {
    this.builder = builder;
    this.bridge = bridge;
  }

  /** Adds a route that returns one message as JSON. */
  <ReqT extends Message, RespT extends Message> RestRoutes unary(
      String path, MethodDescriptor<ReqT, RespT> method, Function<RestRequest, ReqT> request) {
    return get(
        path,
        restRequest ->
            bridge.unary(restRequest.context(), method, buildRequest(restRequest, request)));
  }

  /** Adds a route that streams in the format that the request selects. */
  <ReqT extends Message, RespT extends Message> RestRoutes stream(
      String path,
      MethodDescriptor<ReqT, RespT> method,
      Function<RestRequest, ReqT> request,
      Function<RestRequest, StreamFormat> format) {
    return get(
        path,
        restRequest ->
            bridge.stream(
                restRequest.context(),
                method,
                buildRequest(restRequest, request),
                format.apply(restRequest)));
  }

  /** Adds a route that streams newline-delimited JSON. */
  <ReqT extends Message, RespT extends Message> RestRoutes lines(
      String path, MethodDescriptor<ReqT, RespT> method, Function<RestRequest, ReqT> request) {
    return stream(path, method, request, restRequest -> new StreamFormat.JsonLines());
  }

  private static <ReqT> ReqT buildRequest(
      RestRequest restRequest, Function<RestRequest, ReqT> request) {
    ReqT message = request.apply(restRequest);
    restRequest.query().rejectOthers();
    return message;
  }

  private RestRoutes get(String path, Function<RestRequest, HttpResponse> handler) {
    HttpService service =
        (context, request) -> {
          if (request.method() != HttpMethod.GET) {
            return GrpcErrors.methodNotAllowed(HttpMethod.GET);
          }
          return GrpcErrors.checked(() -> handler.apply(RestRequest.of(context)));
        };
    builder.route().path(ROOT + path).build(service);
    return this;
  }
}
