package io.heliograph.gateway.api;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;

import com.linecorp.armeria.common.HttpData;
import com.linecorp.armeria.common.HttpMethod;
import com.linecorp.armeria.common.HttpRequest;
import com.linecorp.armeria.common.HttpResponse;
import com.linecorp.armeria.server.ServerBuilder;
import com.linecorp.armeria.server.ServiceRequestContext;
import io.grpc.Channel;
import io.heliograph.api.definition.ApiServices;
import io.heliograph.gateway.bridge.CallBridge;
import io.heliograph.gateway.bridge.GrpcErrors;
import io.heliograph.query.call.RequestBodies;
import java.util.Comparator;
import java.util.List;

/**
 * The REST routes, or "short forms": mostly {@code GET} with path and query parameters, for
 * browsers and curl. Each calls the RPC whose option {@code http} declares it. Thread-safe.
 */
public final class ApiPaths {

  /** Fits the longest note text when percent-encoded, with room to spare. */
  private static final long FORM_BYTES_MAX = 64 << 10;

  /** The API's limit on a document's size. */
  private static final long BODY_BYTES_MAX = 1 << 20;

  private final ShortFormCalls calls;

  public ApiPaths(Channel channel) {
    this.calls = new ShortFormCalls(new CallBridge(channel));
  }

  /** Adds the routes to a server. */
  public void install(ServerBuilder builder) {
    ApiServices.methods().stream()
        .flatMap(method -> ShortForm.of(method).stream())
        .sorted(Comparator.comparingInt(form -> form.route().getPatternCase().getNumber()))
        .collect(groupingBy(ShortForm::path))
        .forEach((path, forms) ->
            builder.route().path(path).build((context, request) -> route(forms, context, request)));
  }

  /** Selects one of the short forms of a path by the HTTP method. */
  private HttpResponse route(
      List<ShortForm> forms, ServiceRequestContext context, HttpRequest request) {
    for (ShortForm form : forms) {
      // A stream may never end.
      boolean allowsHead = form.route().hasGet() && !form.method().definition().isServerStreaming();
      if (request.method() == form.verb() || (request.method() == HttpMethod.HEAD && allowsHead)) {
        return serve(form, context, request);
      }
    }
    return GrpcErrors.methodNotAllowed(
        forms.stream().map(form -> form.verb().name()).collect(joining(", ")));
  }

  private HttpResponse serve(ShortForm form, ServiceRequestContext context, HttpRequest request) {
    if (!form.hasForm() && form.route().getBody().isEmpty()) {
      return call(form, context, HttpData.empty());
    }
    context.setMaxRequestLength(form.hasForm() ? FORM_BYTES_MAX : BODY_BYTES_MAX);
    return HttpResponse.of(
        RequestBodies.aggregate(context, request, e -> GrpcErrors.toResponse(e.getStatus()))
            .thenApply(whole -> call(form, context, whole.content())));
  }

  private HttpResponse call(ShortForm form, ServiceRequestContext context, HttpData body) {
    return GrpcErrors.checked(
        () -> calls.call(form, context, ShortFormRequests.read(form, context, body)));
  }
}
