package io.heliograph.gateway.api;

import static io.heliograph.gateway.bridge.GrpcErrors.checked;

import com.linecorp.armeria.common.HttpHeaderNames;
import com.linecorp.armeria.common.HttpRequest;
import com.linecorp.armeria.common.HttpResponse;
import com.linecorp.armeria.common.QueryParams;
import com.linecorp.armeria.server.ServerBuilder;
import com.linecorp.armeria.server.ServiceRequestContext;
import io.grpc.StatusRuntimeException;
import io.heliograph.api.v1.CreateNoteRequest;
import io.heliograph.api.v1.DeleteNoteRequest;
import io.heliograph.api.v1.ListNotesRequest;
import io.heliograph.api.v1.NoteServiceGrpc;
import io.heliograph.api.v1.TimeRange;
import io.heliograph.api.v1.UpdateNoteRequest;
import io.heliograph.gateway.bridge.CallBridge;
import io.heliograph.gateway.bridge.GrpcErrors;
import io.heliograph.gateway.bridge.Parameters;
import io.heliograph.query.call.ApiErrors;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.function.Function;

/** {@code /api/heliograph/v1/notes}: notes, with form-encoded request bodies. Thread-safe. */
final class NoteResource {

  /** Fits the longest note text when percent-encoded, with room to spare. */
  private static final long BODY_BYTES_MAX = 64 << 10;

  private final CallBridge bridge;

  NoteResource(CallBridge bridge) {
    this.bridge = bridge;
  }

  void install(ServerBuilder builder) {
    builder.route().path(RestRoutes.ROOT + "/notes").build(this::serveAll);
    builder.route().path(RestRoutes.ROOT + "/notes/{id}").build(this::serveOne);
  }

  private HttpResponse serveAll(ServiceRequestContext context, HttpRequest request) {
    return switch (request.method()) {
      case GET -> checked(() -> list(RestRequest.of(context)));
      case POST -> withForm(context, request, this::create);
      default -> GrpcErrors.methodNotAllowed("GET, POST");
    };
  }

  private HttpResponse serveOne(ServiceRequestContext context, HttpRequest request) {
    return switch (request.method()) {
      case PATCH -> withForm(context, request, this::update);
      case DELETE -> checked(() -> delete(RestRequest.of(context)));
      default -> GrpcErrors.methodNotAllowed("PATCH, DELETE");
    };
  }

  private static HttpResponse withForm(
      ServiceRequestContext context,
      HttpRequest request,
      Function<RestRequest, HttpResponse> handler) {
    context.setMaxRequestLength(BODY_BYTES_MAX);
    return HttpResponse.of(
        request
            .aggregate()
            .thenApply(body -> checked(() -> handler.apply(form(context, body.contentUtf8())))));
  }

  private static RestRequest form(ServiceRequestContext context, String body) {
    // CSRF protection: any site can make a browser post a form, but the browser sends Origin.
    if (context.request().headers().contains(HttpHeaderNames.ORIGIN)) {
      throw ApiErrors.invalid("origin", "browser form posts are not allowed; use NoteService");
    }
    if (body.stripLeading().startsWith("{")) {
      throw ApiErrors.invalid(
          "request",
          "JSON is not accepted here; send a form such as text=deployed, or use NoteService");
    }
    // Keep semicolons in values; Armeria would treat them as field separators.
    QueryParams fields = QueryParams.fromQueryString(body.replace(";", "%3B"));
    return new RestRequest(
        context, new Parameters(fields.toBuilder().add(context.queryParams()).build()));
  }

  private HttpResponse list(RestRequest restRequest) {
    Parameters query = restRequest.query();
    ListNotesRequest request =
        ListNotesRequest.newBuilder()
            .setRange(
                TimeRange.newBuilder()
                    .setStartUnixNano(time(query, "start"))
                    .setEndUnixNano(time(query, "end")))
            .addAllServices(query.texts("service"))
            .setLimit(query.count("limit"))
            .build();
    query.rejectOthers();
    return bridge.unary(restRequest.context(), NoteServiceGrpc.getListNotesMethod(), request);
  }

  private HttpResponse create(RestRequest restRequest) {
    Parameters form = restRequest.query();
    CreateNoteRequest request =
        CreateNoteRequest.newBuilder()
            .setText(form.text("text"))
            .setService(form.text("service"))
            .setStartUnixNano(time(form, "start"))
            .setEndUnixNano(time(form, "end"))
            .setRequestId(form.text("request_id"))
            .build();
    form.rejectOthers();
    return bridge.unary(restRequest.context(), NoteServiceGrpc.getCreateNoteMethod(), request);
  }

  private HttpResponse update(RestRequest restRequest) {
    Parameters form = restRequest.query();
    UpdateNoteRequest.Builder request =
        UpdateNoteRequest.newBuilder().setId(restRequest.path("id"));
    form.texts("text").forEach(request::setText);
    form.texts("service").forEach(request::setService);
    form.texts("start").forEach(text -> request.setStartUnixNano(time("start", text)));
    form.texts("end").forEach(text -> request.setEndUnixNano(time("end", text)));
    form.rejectOthers();
    return bridge.unary(
        restRequest.context(), NoteServiceGrpc.getUpdateNoteMethod(), request.build());
  }

  private HttpResponse delete(RestRequest restRequest) {
    restRequest.query().rejectOthers();
    return bridge.unary(
        restRequest.context(),
        NoteServiceGrpc.getDeleteNoteMethod(),
        DeleteNoteRequest.newBuilder().setId(restRequest.path("id")).build());
  }

  private static long time(Parameters parameters, String name) {
    return time(name, parameters.text(name));
  }

  /** Parses a time to Unix nanoseconds; 0 for an empty string. */
  private static long time(String name, String text) {
    try {
      if (text.chars().allMatch(Character::isDigit)) {
        return text.isEmpty() ? 0 : Long.parseLong(text);
      }
      // The plus sign of a UTC offset arrives as a space when sent with curl -d.
      Instant time = Instant.parse(text.replace(' ', '+'));
      if (time.isAfter(Instant.EPOCH)) {
        return ChronoUnit.NANOS.between(Instant.EPOCH, time);
      }
    } catch (NumberFormatException | DateTimeException | ArithmeticException e) {
      throw invalidTime(name, text);
    }
    throw invalidTime(name, text);
  }

  private static StatusRuntimeException invalidTime(String name, String text) {
    return ApiErrors.invalid(
        name,
        "'" + text + "' (expected: Unix nanoseconds, or a time such as 2026-11-24T09:31:02Z)");
  }
}
