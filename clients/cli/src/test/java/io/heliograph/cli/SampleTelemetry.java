package io.heliograph.cli;

import com.google.protobuf.ByteString;
import io.heliograph.api.v1.LogBatch;
import io.heliograph.api.v1.LogEntry;
import io.heliograph.api.v1.LogResource;
import io.heliograph.api.v1.LogScope;
import io.heliograph.api.v1.TraceSummary;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.resource.v1.Resource;
import io.opentelemetry.proto.trace.v1.ResourceSpans;
import io.opentelemetry.proto.trace.v1.ScopeSpans;
import io.opentelemetry.proto.trace.v1.Span;
import io.opentelemetry.proto.trace.v1.Status;
import java.util.List;

/** A request to a shop whose ledger returns an error and whose cache is called many times. */
public final class SampleTelemetry {

  public static final String TRACE_ID = "0af7651916cd43dd8448eb211c80319c";

  /** 2023-11-14 22:13:20 UTC. */
  public static final long START = 1_700_000_000_000_000_000L;

  public static final int CACHE_CALLS = 200;

  private static final long MILLI = 1_000_000;

  private SampleTelemetry() {}

  public static KeyValue attribute(String key, String value) {
    return KeyValue.newBuilder()
        .setKey(key)
        .setValue(AnyValue.newBuilder().setStringValue(value))
        .build();
  }

  public static Resource resource(String service) {
    return Resource.newBuilder().addAttributes(attribute("service.name", service)).build();
  }

  /**
   * @param id the span's number, counting from 1
   * @param parent 0 for none
   * @param start milliseconds from the trace's
   */
  private static Span.Builder span(int id, int parent, String name, long start, long end) {
    return Span.newBuilder()
        .setTraceId(ByteString.fromHex(TRACE_ID))
        .setSpanId(ByteString.fromHex(spanId(id)))
        .setParentSpanId(parent == 0 ? ByteString.EMPTY : ByteString.fromHex(spanId(parent)))
        .setName(name)
        .setKind(Span.SpanKind.SPAN_KIND_SERVER)
        .setStartTimeUnixNano(START + start * MILLI)
        .setEndTimeUnixNano(START + end * MILLI);
  }

  public static String spanId(int id) {
    return String.format("%016x", id);
  }

  private static Span.Builder failed(Span.Builder span, String message) {
    return span.setStatus(
        Status.newBuilder().setCode(Status.StatusCode.STATUS_CODE_ERROR).setMessage(message));
  }

  /** The order fails after 500 ms because the ledger does after 400. */
  public static List<ResourceSpans> spans() {
    ScopeSpans.Builder shop =
        ScopeSpans.newBuilder().addSpans(failed(span(1, 0, "POST /orders", 0, 500), ""));
    for (int i = 0; i < CACHE_CALLS; i++) {
      shop.addSpans(span(100 + i, 1, "cache get", i / 4, i / 4 + 1));
    }
    Span.Event exception =
        Span.Event.newBuilder()
            .setName("exception")
            .setTimeUnixNano(START + 450 * MILLI)
            .addAttributes(attribute("exception.type", "PSQLException"))
            .addAttributes(attribute("exception.message", "could not serialize access"))
            .build();
    ScopeSpans.Builder ledger =
        ScopeSpans.newBuilder()
            .addSpans(
                failed(span(2, 1, "book", 60, 460), "rolled back")
                    .addAttributes(attribute("ledger.account", "A-17"))
                    .addEvents(exception));
    return List.of(
        ResourceSpans.newBuilder().setResource(resource("shop")).addScopeSpans(shop).build(),
        ResourceSpans.newBuilder().setResource(resource("ledger")).addScopeSpans(ledger).build());
  }

  /**
   * @param number the number of records; the first record is the newest
   */
  public static LogBatch logs(int number) {
    LogBatch.Builder batch =
        LogBatch.newBuilder()
            .addResources(LogResource.newBuilder().setResource(resource("ledger")))
            .addScopes(LogScope.getDefaultInstance());
    for (int i = 0; i < number; i++) {
      batch.addEntries(
          LogEntry.newBuilder()
              .setId("0-12-" + i)
              .setOrderUnixNano(START - i)
              .setTimeUnixNano(START - i)
              .setSeverityNumber(17)
              .setTraceId(TRACE_ID)
              .setBody(AnyValue.newBuilder().setStringValue("refused " + i)));
    }
    return batch.build();
  }

  public static TraceSummary summary(int number) {
    return TraceSummary.newBuilder()
        .setTraceId(String.format("%032x", number))
        .setRootService("shop")
        .setRootOperation("POST /orders")
        .setHasRoot(true)
        .setStartUnixNano(START)
        .setEndUnixNano(START + 500 * MILLI)
        .setSpanCount(202)
        .setErrorCount(2)
        .build();
  }
}
