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
final class ShortForms {

  static final String ROOT = "/api/heliograph/v1";

  private final ServerBuilder builder;
  private final CallBridge bridge;

  ShortForms(ServerBuilder builder, CallBridge bridge) {
    this.builder = builder;
    this.bridge = bridge;
  }

  /** Adds a route that returns one message as JSON. */
  <ReqT extends Message, RespT extends Message> ShortForms unary(
      String path, MethodDescriptor<ReqT, RespT> method, Function<ShortRequest, ReqT> request) {
    return get(path, asked -> bridge.unary(asked.context(), method, complete(asked, request)));
  }

  /** Adds a route that streams in the format that the request selects. */
  <ReqT extends Message, RespT extends Message> ShortForms stream(
      String path,
      MethodDescriptor<ReqT, RespT> method,
      Function<ShortRequest, ReqT> request,
      Function<ShortRequest, StreamFormat> format) {
    return get(
        path,
        asked ->
            bridge.stream(asked.context(), method, complete(asked, request), format.apply(asked)));
  }

  /** Adds a route that streams newline-delimited JSON. */
  <ReqT extends Message, RespT extends Message> ShortForms lines(
      String path, MethodDescriptor<ReqT, RespT> method, Function<ShortRequest, ReqT> request) {
    return stream(path, method, request, asked -> new StreamFormat.JsonLines());
  }

  private static <ReqT> ReqT complete(ShortRequest asked, Function<ShortRequest, ReqT> request) {
    ReqT message = request.apply(asked);
    asked.query().refuseOthers();
    return message;
  }

  private ShortForms get(String path, Function<ShortRequest, HttpResponse> answer) {
    HttpService service =
        (context, request) -> {
          if (request.method() != HttpMethod.GET) {
            return GrpcErrors.methodNotAllowed(HttpMethod.GET);
          }
          return GrpcErrors.checked(() -> answer.apply(ShortRequest.of(context)));
        };
    builder.route().path(ROOT + path).build(service);
    return this;
  }
}
