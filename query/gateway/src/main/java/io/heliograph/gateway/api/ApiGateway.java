package io.heliograph.gateway.api;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;
import com.linecorp.armeria.common.HttpData;
import com.linecorp.armeria.common.HttpHeaderNames;
import com.linecorp.armeria.common.HttpMethod;
import com.linecorp.armeria.common.HttpRequest;
import com.linecorp.armeria.common.HttpResponse;
import com.linecorp.armeria.common.HttpStatus;
import com.linecorp.armeria.common.MediaType;
import com.linecorp.armeria.server.HttpService;
import com.linecorp.armeria.server.ServiceRequestContext;
import io.grpc.Channel;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.heliograph.api.definition.ApiMethod;
import io.heliograph.api.definition.ApiServices;
import io.heliograph.gateway.bridge.CallBridge;
import io.heliograph.gateway.bridge.GrpcErrors;
import io.heliograph.gateway.bridge.StreamFormat;
import io.heliograph.query.call.ApiErrors;
import io.heliograph.query.call.RequestBodies;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * {@code POST /api/heliograph/v1/{Service}/{Method}}: every API method, with JSON requests and
 * responses. A streaming response is newline-delimited JSON.
 *
 * <p>A stream that fails after its first line ends with a line {@code {"error": ...}}. Thread-safe.
 */
public final class ApiGateway implements HttpService {

  /** Filters are small; a larger body is a mistake. */
  private static final long MAX_REQUEST_BYTES = 1 << 20;

  /** Fits a 1 MiB document as a JSON string, with every quote escaped. */
  private static final long MAX_DOCUMENT_BYTES = 3 << 20;

  /** Allows several values for each condition of the largest permitted filter. */
  private static final int MAX_REQUEST_VALUES = 20_000;

  private final CallBridge bridge;
  private final Map<String, ApiMethod> methods = new HashMap<>();

  /**
   * @param channel an in-process channel to the gRPC API
   */
  public ApiGateway(Channel channel) {
    this.bridge = new CallBridge(channel);
    for (ApiMethod method : ApiServices.methods()) {
      methods.put(
          method.definition().getService().getName() + "/" + method.definition().getName(), method);
    }
  }

  @Override
  public HttpResponse serve(ServiceRequestContext context, HttpRequest request) {
    String name = context.mappedPath().replaceFirst("^/", "");
    ApiMethod method = methods.get(name);
    if (method == null) {
      return GrpcErrors.toResponse(
          Status.NOT_FOUND.withDescription(
              "unknown API method: " + name + " (expected: Service/Method)"));
    }
    if (request.method() != HttpMethod.POST) {
      return GrpcErrors.methodNotAllowed(HttpMethod.POST);
    }
    boolean isDeletion =
        name.startsWith("AdminService/Delete") || name.equals("AdminService/PreviewDeletion");
    if (isDeletion && !context.queryParams().isEmpty()) {
      // Ignoring a start or an end in the URL would widen the deletion.
      return rejected(
          "URL parameters are not allowed; put the filter and the range in the JSON body");
    }
    MediaType type = request.contentType();
    if (type == null ? isCrossOrigin(request) : !type.isJson()) {
      return unsupported(type);
    }
    context.setMaxRequestLength(
        name.startsWith("DocumentService/") ? MAX_DOCUMENT_BYTES : MAX_REQUEST_BYTES);
    return HttpResponse.of(
        RequestBodies.aggregate(context, request, e -> GrpcErrors.toResponse(e.getStatus()))
            .thenApply(body -> call(context, method, body.contentUtf8())));
  }

  /**
   * Whether a browser sent the request cross-origin. Browsers send a CORS preflight for JSON, but
   * not for a body without a content type.
   */
  private static boolean isCrossOrigin(HttpRequest request) {
    String site = request.headers().get(HttpHeaderNames.SEC_FETCH_SITE, "none");
    return !site.equals("none") && !site.equals("same-origin");
  }

  private HttpResponse call(ServiceRequestContext context, ApiMethod method, String json) {
    // Once parsed, the smallest value takes about 100 times its size in memory.
    if (JsonLimits.hasMoreValuesThan(MAX_REQUEST_VALUES, json)) {
      return rejected("too many values (expected: at most " + MAX_REQUEST_VALUES + ")");
    }
    Message request;
    try {
      request = parse(method, json);
    } catch (InvalidProtocolBufferException e) {
      return rejected(reason(e) + " (expected: a JSON request message)");
    }
    return method.call().getType() == MethodDescriptor.MethodType.UNARY
        ? bridge.unary(context, method.call(), request)
        : bridge.stream(context, method.call(), request, new StreamFormat.JsonLines());
  }

  private static HttpResponse rejected(String description) {
    StatusRuntimeException error = ApiErrors.invalid("request", description);
    return GrpcErrors.toResponse(error.getStatus(), error.getTrailers());
  }

  /** The parser's message, without the JSON library's exception class name. */
  private static String reason(InvalidProtocolBufferException error) {
    return String.valueOf(error.getMessage()).replaceFirst("^[\\w.]+Exception: ", "");
  }

  private static Message parse(ApiMethod method, String json)
      throws InvalidProtocolBufferException {
    Message.Builder builder = method.newRequest();
    JsonFormat.parser().merge(json.isBlank() ? "{}" : json, builder);
    return builder.build();
  }

  private static HttpResponse unsupported(@Nullable MediaType type) {
    HttpStatus httpStatus = HttpStatus.UNSUPPORTED_MEDIA_TYPE;
    Status status =
        Status.INVALID_ARGUMENT.withDescription(
            "content-type: " + (type == null ? "none" : type) + " (expected: application/json)");
    return HttpResponse.of(
        httpStatus,
        MediaType.JSON_UTF_8,
        HttpData.ofUtf8(GrpcErrors.json(httpStatus, status, null)));
  }
}
