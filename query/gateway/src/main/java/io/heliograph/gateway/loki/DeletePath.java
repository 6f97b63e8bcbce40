package io.heliograph.gateway.loki;

import com.google.common.math.LongMath;
import com.linecorp.armeria.common.HttpRequest;
import com.linecorp.armeria.common.HttpResponse;
import com.linecorp.armeria.common.HttpStatus;
import com.linecorp.armeria.common.ResponseHeaders;
import com.linecorp.armeria.server.HttpService;
import com.linecorp.armeria.server.ServiceRequestContext;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.Metadata;
import io.grpc.stub.MetadataUtils;
import io.heliograph.api.v1.AdminServiceGrpc;
import io.heliograph.api.v1.DeleteLogRecordsRequest;
import io.heliograph.api.v1.DeleteLogRecordsResponse;
import io.heliograph.api.v1.TimeRange;
import io.heliograph.gateway.bridge.ApiCalls;
import io.heliograph.gateway.bridge.GrpcErrors;
import io.heliograph.gateway.bridge.IncompleteHeader;
import io.heliograph.query.call.ApiErrors;
import java.util.List;
import java.util.function.Function;

/** Deletes the lines that a query selects, and answers when they are gone. Thread-safe. */
final class DeletePath implements HttpService {

  private static final Metadata.Key<String> CONSISTENCY =
      Metadata.Key.of("x-heliograph-consistency", Metadata.ASCII_STRING_MARSHALLER);

  private final Channel channel;
  private final Function<ServiceRequestContext, LokiParameters> parameters;

  DeletePath(Channel channel, Function<ServiceRequestContext, LokiParameters> parameters) {
    // Labels are looked up in the index, which must have the labels of all acknowledged lines.
    Metadata strong = new Metadata();
    strong.put(CONSISTENCY, "strong");
    this.channel =
        ClientInterceptors.intercept(channel, MetadataUtils.newAttachHeadersInterceptor(strong));
    this.parameters = parameters;
  }

  @Override
  public HttpResponse serve(ServiceRequestContext context, HttpRequest request) {
    LokiParameters given = parameters.apply(context);
    return ApiCalls.answer(channel, context, calls -> delete(calls, given), GrpcErrors::text);
  }

  private static HttpResponse delete(ApiCalls calls, LokiParameters given) {
    for (String required : List.of(LokiParameters.QUERY, "start")) {
      if (given.text(required).isBlank()) {
        throw ApiErrors.invalid(required, "missing (expected: query and start)");
      }
    }
    TimeRange range = given.range();
    // Loki's end is included.
    long end = LongMath.saturatedAdd(range.getEndUnixNano(), 1);
    DeleteLogRecordsResponse deleted =
        calls.unary(
            AdminServiceGrpc.getDeleteLogRecordsMethod(),
            DeleteLogRecordsRequest.newBuilder()
                .setLogql(given.text(LokiParameters.QUERY))
                .setRange(range.toBuilder().setEndUnixNano(end))
                .build());
    return HttpResponse.of(
        ResponseHeaders.builder(HttpStatus.NO_CONTENT)
            .add(IncompleteHeader.of(deleted.getWarningsList()))
            .build());
  }
}
