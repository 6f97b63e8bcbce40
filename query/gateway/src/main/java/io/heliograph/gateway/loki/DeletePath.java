package io.heliograph.gateway.loki;

import com.linecorp.armeria.common.HttpRequest;
import com.linecorp.armeria.common.HttpResponse;
import com.linecorp.armeria.common.HttpStatus;
import com.linecorp.armeria.common.QueryParams;
import com.linecorp.armeria.common.ResponseHeaders;
import com.linecorp.armeria.server.HttpService;
import com.linecorp.armeria.server.ServiceRequestContext;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.Metadata;
import io.grpc.stub.MetadataUtils;
import io.heliograph.api.v1.AdminServiceGrpc;
import io.heliograph.api.v1.DeleteLogRecordsResponse;
import io.heliograph.gateway.bridge.ApiCalls;
import io.heliograph.gateway.bridge.GrpcErrors;
import io.heliograph.gateway.bridge.IncompleteHeader;
import io.heliograph.query.call.RequestBodies;
import java.time.InstantSource;

/** Deletes the lines that a query selects, and responds once they are deleted. Thread-safe. */
final class DeletePath implements HttpService {

  private static final Metadata.Key<String> CONSISTENCY =
      Metadata.Key.of("x-heliograph-consistency", Metadata.ASCII_STRING_MARSHALLER);

  private static final long BODY_BYTES_MAX = 1 << 20;

  private final Channel channel;
  private final InstantSource clock;

  DeletePath(Channel channel, InstantSource clock) {
    // Labels are looked up in the index, which must have the labels of all acknowledged lines.
    Metadata strong = new Metadata();
    strong.put(CONSISTENCY, "strong");
    this.channel =
        ClientInterceptors.intercept(channel, MetadataUtils.newAttachHeadersInterceptor(strong));
    this.clock = clock;
  }

  @Override
  public HttpResponse serve(ServiceRequestContext context, HttpRequest request) {
    context.setMaxRequestLength(BODY_BYTES_MAX);
    return HttpResponse.of(
        RequestBodies.aggregate(context, request, GrpcErrors::text)
            .thenApply(body -> toResponse(context, body.contentUtf8())));
  }

  /** Includes form parameters, because ignoring an {@code end} there would delete too much. */
  private HttpResponse toResponse(ServiceRequestContext context, String form) {
    QueryParams parameters =
        QueryParams.fromQueryString(form).toBuilder().add(context.queryParams()).build();
    return ApiCalls.respond(channel, context, calls -> delete(calls, parameters), GrpcErrors::text);
  }

  private HttpResponse delete(ApiCalls calls, QueryParams parameters) {
    DeleteLogRecordsResponse deleted =
        calls.unary(
            AdminServiceGrpc.getDeleteLogRecordsMethod(),
            DeleteParameters.parse(parameters, clock.instant()));
    return HttpResponse.of(
        ResponseHeaders.builder(HttpStatus.NO_CONTENT)
            .add(IncompleteHeader.of(deleted.getWarningsList()))
            .build());
  }
}
