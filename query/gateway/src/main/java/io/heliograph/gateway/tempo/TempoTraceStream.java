package io.heliograph.gateway.tempo;

import com.linecorp.armeria.common.HttpData;
import com.linecorp.armeria.common.HttpHeaders;
import com.linecorp.armeria.common.HttpResponse;
import com.linecorp.armeria.common.HttpResponseWriter;
import com.linecorp.armeria.common.HttpStatus;
import com.linecorp.armeria.common.ResponseHeaders;
import com.linecorp.armeria.server.ServiceRequestContext;
import io.grpc.Channel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.heliograph.api.v1.GetTraceRequest;
import io.heliograph.api.v1.GetTraceResponse;
import io.heliograph.api.v1.QueryStatistics;
import io.heliograph.api.v1.TraceServiceGrpc;
import io.heliograph.gateway.bridge.ApiCalls;
import io.heliograph.gateway.bridge.GrpcErrors;
import io.heliograph.gateway.bridge.IncompleteHeader;
import io.heliograph.gateway.tempo.tempopb.PartialStatus;
import io.heliograph.gateway.tempo.tempopb.TraceByIDMetrics;
import io.heliograph.gateway.tempo.tempopb.TraceByIDResponse;
import java.util.Iterator;
import java.util.concurrent.CompletableFuture;

/**
 * Streams a trace with backpressure while it is read, so a trace of any size uses bounded memory. A
 * failure before the first part becomes an error response; a later one aborts the response.
 * Confined to the request's thread.
 */
final class TempoTraceStream {

  private static final GetTraceResponse NO_SPANS =
      GetTraceResponse.newBuilder()
          .setStatistics(QueryStatistics.newBuilder().setComplete(true))
          .build();

  private final HttpResponseWriter body = HttpResponse.streaming();
  private final CompletableFuture<HttpResponse> response;
  private final TraceFormat format;

  /** Flags an incomplete trace: as a header, or as a trailer if parts were already sent. */
  private HttpHeaders incomplete = HttpHeaders.of();

  private TempoTraceStream(CompletableFuture<HttpResponse> response, TraceFormat format) {
    this.response = response;
    this.format = format;
  }

  static HttpResponse start(
      Channel channel, ServiceRequestContext request, String traceId, TraceFormat format) {
    CompletableFuture<HttpResponse> response = new CompletableFuture<>();
    ApiCalls.start(
        channel, request, calls -> new TempoTraceStream(response, format).run(calls, traceId));
    return HttpResponse.of(response);
  }

  private void run(ApiCalls calls, String traceId) {
    try {
      Iterator<GetTraceResponse> parts =
          calls.stream(
              TraceServiceGrpc.getGetTraceMethod(),
              GetTraceRequest.newBuilder().setTraceId(traceId).build());
      end(isMissing(parts) ? NO_SPANS : sendAllButLast(parts));
    } catch (StatusRuntimeException e) {
      response.complete(GrpcErrors.text(e));
      body.close(e);
    } catch (RuntimeException | Error e) {
      response.completeExceptionally(e);
      body.close(e);
    }
  }

  /** Whether the trace does not exist. Without an envelope, NOT_FOUND is thrown instead. */
  private boolean isMissing(Iterator<GetTraceResponse> parts) {
    try {
      return !parts.hasNext();
    } catch (StatusRuntimeException e) {
      if (format.hasEnvelope() && e.getStatus().getCode() == Status.Code.NOT_FOUND) {
        return true;
      }
      throw e;
    }
  }

  private GetTraceResponse sendAllButLast(Iterator<GetTraceResponse> parts) {
    GetTraceResponse part = parts.next();
    while (parts.hasNext()) {
      write(format.part(part.getResourceSpansList()));
      part = parts.next();
    }
    return part;
  }

  private void end(GetTraceResponse last) {
    QueryStatistics statistics = last.getStatistics();
    String warnings = String.join("; ", statistics.getWarningsList());
    TraceByIDResponse.Builder envelope =
        TraceByIDResponse.newBuilder()
            .setMetrics(
                TraceByIDMetrics.newBuilder().setInspectedBytes(statistics.getBytesDecoded()));
    if (!statistics.getComplete()) {
      if (!format.hasEnvelope() && !response.isDone() && last.getResourceSpansCount() == 0) {
        throw ApiCalls.nothingOf(statistics.getWarningsList());
      }
      incomplete = IncompleteHeader.of(statistics.getWarningsList());
      envelope.setStatus(PartialStatus.PARTIAL).setMessage(warnings);
    }
    boolean areHeadersSent = response.isDone();
    write(format.part(last.getResourceSpansList()));
    write(format.end(envelope.build()));
    if (areHeadersSent && !incomplete.isEmpty()) {
      body.write(incomplete);
    }
    body.close();
  }

  private void write(HttpData data) {
    if (!response.isDone()) {
      body.write(
          ResponseHeaders.builder(HttpStatus.OK)
              .contentType(format.mediaType())
              .add(incomplete)
              .build());
      response.complete(body);
    }
    if (!data.isEmpty()) {
      body.write(data);
      body.whenConsumed().join();
    }
  }
}
