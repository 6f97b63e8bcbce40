package io.heliograph.analysis;

import static io.heliograph.query.Telemetry.text;

import com.google.common.primitives.Longs;
import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.heliograph.api.v1.FindRootCauseRequest;
import io.heliograph.api.v1.TimeRange;
import io.heliograph.ingestlog.Signal;
import io.heliograph.query.Telemetry;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.logs.v1.LogRecord;
import io.opentelemetry.proto.logs.v1.LogsData;
import io.opentelemetry.proto.logs.v1.SeverityNumber;
import io.opentelemetry.proto.resource.v1.Resource;
import io.opentelemetry.proto.trace.v1.Span;
import io.opentelemetry.proto.trace.v1.Span.SpanKind;
import io.opentelemetry.proto.trace.v1.Status;
import io.opentelemetry.proto.trace.v1.TracesData;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Simulates a small system, into which a test injects a fault. Requests take about 200 µs each.
 *
 * <pre>
 * gateway ──► orders ──► risk, then ledger ──► postgresql
 * reports ──► risk, then ledger ──► postgresql
 * </pre>
 */
final class CauseStory {

  static final long LENGTH_NANOS = Duration.ofMinutes(10).toNanos();
  static final long FAULT_UNIX_NANOS = Telemetry.START_UNIX_NANOS;

  private static final int TRACES = 300;
  private static final int PODS = 10;
  private static final long SELF_NANOS = 200_000;
  private static final long TRANSIT_NANOS = 50_000;
  private static final Status ERROR =
      Status.newBuilder().setCode(Status.StatusCode.STATUS_CODE_ERROR).build();

  /** The work of one service for one call. A fault changes its fields. */
  static final class Request {
    final String service;
    final int pod;
    final String venue;

    /** A number from 0 to 1, for faults that affect some requests. */
    final double chance;

    final List<Request> calls;
    final List<String> steps = new ArrayList<>(List.of("validate", "apply"));

    /** A record is an error if it starts with "failed". */
    final List<String> logs = new ArrayList<>(List.of("accepted order", "finished its work"));

    String name = "handle";
    String version = "1.0";

    /** An attribute of the server span, unless it is empty. */
    String account = "";

    double selfFactor = 1;

    /** Applies to the calls that the service receives and makes. */
    double networkFactor = 1;

    /** Fails the request and its callers, unless it is empty. */
    String exception = "";

    /** The service sends nothing, and calls to it fail. */
    boolean isDown;

    /** The caller makes no further calls, although no span fails. */
    boolean hasWrongResult;

    private Request(String service, Random random, Request... calls) {
      this.service = service;
      this.pod = random.nextInt(PODS);
      this.venue = List.of("XNYS", "XLON", "XETR", "XTKS").get(random.nextInt(4));
      this.chance = random.nextDouble();
      this.calls = new ArrayList<>(List.of(calls));
    }

    private boolean isDatabase() {
      return service.equals("postgresql");
    }

    private Instance instance() {
      return new Instance(service, pod, version);
    }
  }

  private record Instance(String service, int pod, String version) {
    Resource resource() {
      return ChangeStory.pod(service, service + "-" + pod).toBuilder()
          .addAttributes(text("service.version", version))
          .addAttributes(text("deployment.environment.name", "production"))
          .build();
    }
  }

  private final BiConsumer<Signal, Message> sink;
  private final Random random = new Random(1);
  private final Map<Instance, List<Span>> spans = new LinkedHashMap<>();
  private final Map<Instance, List<LogRecord>> records = new LinkedHashMap<>();

  /** Whether log records have trace and span IDs. */
  boolean hasLogContext = true;

  /** The time over which the traces of a period are spread. */
  long sendNanos = LENGTH_NANOS;

  private ByteString traceId = ByteString.EMPTY;
  private long now;

  /**
   * @param sink gets one export request per instance
   */
  CauseStory(BiConsumer<Signal, Message> sink) {
    this.sink = sink;
  }

  /** A fault that changes only the requests of one service. */
  static Consumer<Request> in(String service, Consumer<Request> fault) {
    return request -> {
      if (request.service.equals(service)) {
        fault.accept(request);
      }
    };
  }

  /** Compares the period of the fault with the one before it. */
  static FindRootCauseRequest.Builder request() {
    return FindRootCauseRequest.newBuilder()
        .setRange(period(FAULT_UNIX_NANOS))
        .setBaseline(period(FAULT_UNIX_NANOS - LENGTH_NANOS));
  }

  static TimeRange period(long startUnixNanos) {
    return TimeRange.newBuilder()
        .setStartUnixNano(startUnixNanos)
        .setEndUnixNano(startUnixNanos + LENGTH_NANOS)
        .build();
  }

  /** Sends a healthy period, then one with a fault. */
  CauseStory inject(Consumer<Request> fault) {
    return before(TRACES, _ -> {}).after(TRACES, fault);
  }

  CauseStory before(int traces, Consumer<Request> change) {
    return send(FAULT_UNIX_NANOS - LENGTH_NANOS, traces, change);
  }

  CauseStory after(int traces, Consumer<Request> change) {
    return send(FAULT_UNIX_NANOS, traces, change);
  }

  CauseStory send(long startUnixNanos, int traces, Consumer<Request> change) {
    for (int i = 0; i < traces; i++) {
      Request risk = new Request("risk", random);
      Request ledger = new Request("ledger", random, new Request("postgresql", random));
      Request root =
          i % 3 == 0
              ? new Request("reports", random, risk, ledger)
              : new Request("gateway", random, new Request("orders", random, risk, ledger));
      apply(change, root);
      traceId = newId().concat(newId());
      now = startUnixNanos + sendNanos / traces * i;
      if (!root.isDown) {
        serve(root, ByteString.EMPTY);
      }
    }
    flush();
    return this;
  }

  private static void apply(Consumer<Request> change, Request request) {
    change.accept(request);
    request.calls.forEach(call -> apply(change, call));
  }

  /** Returns whether the request succeeded. */
  private boolean serve(Request request, ByteString parent) {
    Span.Builder span = start(request.name, SpanKind.SPAN_KIND_SERVER, parent);
    span.addAttributes(text("venue", request.venue));
    if (!request.account.isEmpty()) {
      span.addAttributes(text("account.id", request.account));
    }
    request.logs.forEach(body -> log(request, span, body));
    for (String step : request.steps) {
      end(request, start(step, SpanKind.SPAN_KIND_INTERNAL, span.getSpanId()), true);
    }
    pass(SELF_NANOS * request.selfFactor);
    boolean isOk = request.exception.isEmpty();
    if (!isOk) {
      span.addEventsBuilder()
          .setName("exception")
          .addAttributes(text("exception.type", request.exception))
          .addAttributes(text("exception.message", "refused by " + request.venue + "\nat once"));
    }
    for (int i = 0; isOk && i < request.calls.size(); i++) {
      isOk = call(request, request.calls.get(i), span.getSpanId());
      if (request.calls.get(i).hasWrongResult) {
        break;
      }
    }
    return end(request, span, isOk);
  }

  private boolean call(Request caller, Request callee, ByteString parent) {
    Span.Builder span = start("call " + callee.service, SpanKind.SPAN_KIND_CLIENT, parent);
    pass(TRANSIT_NANOS * Math.max(caller.networkFactor, callee.networkFactor));
    if (callee.isDatabase()) {
      span.addAttributes(text("db.system.name", callee.service));
      pass(SELF_NANOS * callee.selfFactor);
    }
    return end(
        caller, span, !callee.isDown && (callee.isDatabase() || serve(callee, span.getSpanId())));
  }

  private void pass(double medianNanos) {
    now += (long) (medianNanos * Math.exp(0.3 * random.nextGaussian()));
  }

  private Span.Builder start(String name, SpanKind kind, ByteString parent) {
    return Span.newBuilder()
        .setTraceId(traceId)
        .setSpanId(newId())
        .setParentSpanId(parent)
        .setName(name)
        .setKind(kind)
        .setStartTimeUnixNano(++now);
  }

  private boolean end(Request request, Span.Builder span, boolean isOk) {
    span.setEndTimeUnixNano(++now).setStatus(isOk ? Status.getDefaultInstance() : ERROR);
    spans.computeIfAbsent(request.instance(), _ -> new ArrayList<>()).add(span.build());
    return isOk;
  }

  private void log(Request request, Span.Builder span, String body) {
    KeyValue message = text("", body + " " + random.nextInt(100_000));
    LogRecord.Builder record =
        LogRecord.newBuilder()
            .setTimeUnixNano(++now)
            .setSeverityNumber(
                body.startsWith("failed")
                    ? SeverityNumber.SEVERITY_NUMBER_ERROR
                    : SeverityNumber.SEVERITY_NUMBER_INFO)
            .setBody(message.getValue());
    if (hasLogContext) {
      record.setTraceId(traceId).setSpanId(span.getSpanId());
    }
    records.computeIfAbsent(request.instance(), _ -> new ArrayList<>()).add(record.build());
  }

  private ByteString newId() {
    return ByteString.copyFrom(Longs.toByteArray(random.nextLong()));
  }

  private void flush() {
    spans.forEach((instance, own) -> {
      TracesData.Builder data = TracesData.newBuilder();
      data.addResourceSpansBuilder()
          .setResource(instance.resource())
          .addScopeSpansBuilder()
          .addAllSpans(own);
      sink.accept(Signal.TRACES, data.build());
    });
    records.forEach((instance, own) -> {
      LogsData.Builder data = LogsData.newBuilder();
      data.addResourceLogsBuilder()
          .setResource(instance.resource())
          .addScopeLogsBuilder()
          .addAllLogRecords(own);
      sink.accept(Signal.LOGS, data.build());
    });
    spans.clear();
    records.clear();
  }
}
