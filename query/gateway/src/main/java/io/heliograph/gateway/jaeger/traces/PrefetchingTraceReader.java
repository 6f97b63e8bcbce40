package io.heliograph.gateway.jaeger.traces;

import com.google.common.collect.AbstractIterator;
import com.google.protobuf.Message;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.heliograph.api.v1.GetTraceRequest;
import io.heliograph.api.v1.GetTraceResponse;
import io.heliograph.api.v1.TraceServiceGrpc;
import io.heliograph.gateway.bridge.ApiCalls;
import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * Reads traces in the order of the given IDs, prefetching the next few. Skips missing traces, and
 * unreadable ones unless no trace is readable. Each trace must be read to its end before the next.
 * Confined to the request's thread.
 */
public final class PrefetchingTraceReader extends AbstractIterator<TraceChunks> {

  /** The number of prefetched traces. Each buffers at most a few messages. */
  private static final int PREFETCH_COUNT = 4;

  private final ApiCalls calls;
  private final Iterator<String> traceIds;
  private final Queue<Iterator<GetTraceResponse>> inFlight = new ArrayDeque<>();

  private boolean isAnyRead;
  private @Nullable StatusRuntimeException lastFailure;

  PrefetchingTraceReader(ApiCalls calls, List<String> traceIds) {
    this.calls = calls;
    this.traceIds = traceIds.iterator();
  }

  /**
   * @throws StatusRuntimeException if the call for the next trace fails, or no trace is readable
   */
  @Override
  protected @Nullable TraceChunks computeNext() {
    prefetch();
    while (!inFlight.isEmpty()) {
      Optional<TraceChunks> trace = readable(inFlight.remove());
      prefetch();
      if (trace.isPresent()) {
        isAnyRead = true;
        return trace.get();
      }
    }
    if (!isAnyRead && lastFailure != null) {
      throw lastFailure;
    }
    return endOfData();
  }

  /** Reserves memory for a part of a trace that the caller keeps; see {@link ApiCalls#keep}. */
  public void keep(Message part) {
    calls.keep(part);
  }

  /** The error for a request that requires at least one trace. */
  public static StatusRuntimeException notFound() {
    return Status.NOT_FOUND.withDescription("No traces found").asRuntimeException();
  }

  private void prefetch() {
    while (inFlight.size() < PREFETCH_COUNT && traceIds.hasNext()) {
      GetTraceRequest request = GetTraceRequest.newBuilder().setTraceId(traceIds.next()).build();
      inFlight.add(calls.stream(TraceServiceGrpc.getGetTraceMethod(), request));
    }
  }

  private Optional<TraceChunks> readable(Iterator<GetTraceResponse> parts) {
    try {
      GetTraceResponse first = parts.next();
      if (first.getResourceSpansCount() > 0) {
        return Optional.of(new TraceChunks(first, parts));
      }
      lastFailure = ApiCalls.nothingOf(first.getStatistics().getWarningsList());
    } catch (StatusRuntimeException e) {
      if (e.getStatus().getCode() != Status.Code.NOT_FOUND) {
        throw e;
      }
    }
    return Optional.empty();
  }
}
