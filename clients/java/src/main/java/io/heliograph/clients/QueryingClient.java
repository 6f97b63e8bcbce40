package io.heliograph.clients;

import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.MetadataUtils;
import io.heliograph.api.v1.CorrelateRequest;
import io.heliograph.api.v1.CorrelateResponse;
import io.heliograph.api.v1.CorrelationServiceGrpc;
import io.heliograph.api.v1.ExplainRequest;
import io.heliograph.api.v1.GetChangesRequest;
import io.heliograph.api.v1.LogEntry;
import io.heliograph.api.v1.LogServiceGrpc;
import io.heliograph.api.v1.SearchTracesRequest;
import io.heliograph.api.v1.SpanSet;
import io.heliograph.api.v1.SpanSets;
import io.heliograph.api.v1.TailLogLinesRequest;
import io.heliograph.api.v1.TimeRange;
import io.heliograph.api.v1.TraceServiceGrpc;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * The program {@code QueryingClient QUERY_ENDPOINT SERVICE}. It queries a service's failed traces,
 * the telemetry correlated with one of them, the common attributes of failed spans, recent changes,
 * and new log records.
 *
 * <p>QUERY_ENDPOINT is {@code HOST:PORT}. This module's build generates the API classes from {@code
 * proto/}. The last line printed is "ok ..." or "not ok ...".
 */
public final class QueryingClient {

  private static final Metadata.Key<String> CONSISTENCY =
      Metadata.Key.of("x-heliograph-consistency", Metadata.ASCII_STRING_MARSHALLER);

  private static final long HOUR_NANOS = TimeUnit.HOURS.toNanos(1);

  private final ManagedChannel channel;
  private final String service;
  private final String failedSpans;
  private final TimeRange lastHour;

  private QueryingClient(ManagedChannel channel, String service) {
    this.channel = channel;
    this.service = service;
    this.failedSpans = "{ resource.service.name = \"" + service + "\" && status = error }";
    long now = TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis() + 1);
    this.lastHour =
        TimeRange.newBuilder().setStartUnixNano(now - HOUR_NANOS).setEndUnixNano(now).build();
  }

  @SuppressWarnings("SystemOut") // the program's output
  public static void main(String[] arguments) {
    ManagedChannel channel = NettyChannelBuilder.forTarget(arguments[0]).usePlaintext().build();
    try {
      QueryingClient client = new QueryingClient(channel, arguments[1]);
      String traceId = client.failedTrace();
      System.out.println("trace " + traceId + ": " + some("log records", client.logs(traceId)));
      System.out.println("failed spans differ by " + some("differences", client.differences()));
      System.out.println("changed: " + some("changed operations", client.changedOperations()));
      client.follow();
    } catch (StatusRuntimeException | IllegalStateException e) {
      System.out.println("not ok java: asking: " + e);
      System.exit(1);
    } finally {
      channel.shutdownNow();
    }
    System.out.println(
        "ok java: asking: search, correlation, explanation, changes and tail answered");
  }

  private static List<String> some(String subject, List<String> found) {
    if (found.isEmpty()) {
      throw new IllegalStateException(subject + ": none (expected: at least one)");
    }
    return found;
  }

  /** Returns the ID of the latest failed trace. A strong read waits for all acknowledged data. */
  private String failedTrace() {
    Metadata strong = new Metadata();
    strong.put(CONSISTENCY, "strong");
    return TraceServiceGrpc.newBlockingStub(channel)
        .withInterceptors(MetadataUtils.newAttachHeadersInterceptor(strong))
        .searchTraces(SearchTracesRequest.newBuilder().setQuery(failedSpans).setLimit(1).build())
        .getTraces(0)
        .getTraceId();
  }

  /** Returns the bodies of a trace's log records, read from a streamed response. */
  private List<String> logs(String traceId) {
    Iterator<CorrelateResponse> parts =
        CorrelationServiceGrpc.newBlockingStub(channel)
            .correlate(
                CorrelateRequest.newBuilder().setTraceId(traceId).setWithoutMetrics(true).build());
    List<String> messages = new ArrayList<>();
    while (parts.hasNext()) {
      for (LogEntry entry : parts.next().getLogs().getEntriesList()) {
        messages.add(entry.getBody().getStringValue());
      }
    }
    return messages;
  }

  /** Returns the attributes that distinguish failed spans from others, most significant first. */
  private List<String> differences() {
    SpanSet selection = SpanSet.newBuilder().setRange(lastHour).setQuery(failedSpans).build();
    return CorrelationServiceGrpc.newBlockingStub(channel)
        .explain(
            ExplainRequest.newBuilder()
                .setSpans(SpanSets.newBuilder().setSelection(selection))
                .build())
        .getAttributesList()
        .stream()
        .map(one -> one.hasAttribute() ? one.getAttribute() : one.getIntrinsic())
        .toList();
  }

  private List<String> changedOperations() {
    return CorrelationServiceGrpc.newBlockingStub(channel)
        .getChanges(GetChangesRequest.newBuilder().setService(service).setRange(lastHour).build())
        .getOperationsList()
        .stream()
        .map(operation -> operation.getName())
        .toList();
  }

  /** Starts a live tail. The first message arrives immediately and contains no lines. */
  private void follow() {
    TailLogLinesRequest request =
        TailLogLinesRequest.newBuilder().setQuery("{service_name=\"" + service + "\"}").build();
    if (LogServiceGrpc.newBlockingStub(channel).tailLogLines(request).next().getLinesCount() > 0) {
      throw new IllegalStateException("the first tail response unexpectedly contains log lines");
    }
  }
}
