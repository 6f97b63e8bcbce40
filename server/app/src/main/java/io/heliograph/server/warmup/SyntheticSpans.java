package io.heliograph.server.warmup;

import io.heliograph.wire.OtlpTag;
import io.heliograph.wire.OtlpTag.Span;
import io.heliograph.wire.WireWriter;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;

/** Generates traces of HTTP and database calls, with dense and sparse attributes of each type. */
final class SyntheticSpans {

  private static final int INTERNAL = 1;
  private static final int SERVER = 2;
  private static final int CLIENT = 3;
  private static final int STATUS_ERROR = 2;
  private static final int DEPTH_MAX = 4;

  /** The traces of the previous request that get another span. */
  private static final int LATE_TRACES = 40;

  private record Call(long trace, long id, long parent, int kind, TimeSlice time) {}

  private final ExportRequest request = new ExportRequest();
  private final WireWriter out = request.out;
  private final Map<Integer, List<Call>> byPod = new TreeMap<>();
  private final SplittableRandom random;
  private int spans;

  private SyntheticSpans(TimeSlice time) {
    random = new SplittableRandom(time.startUnixNanos());
  }

  /**
   * An export request with about {@code count} spans.
   *
   * @param firstTrace the number of the first trace, see {@link #traceId}
   */
  static byte[] request(TimeSlice time, int count, long firstTrace) {
    SyntheticSpans traces = new SyntheticSpans(time);
    for (long trace = firstTrace; traces.spans < count; trace++) {
      long start = time.randomTime(traces.random);
      long nanos = (long) Math.exp(traces.random.nextGaussian(17.5, 1.5));
      traces.serve(trace, 0, new TimeSlice(start, start + nanos), 0);
    }
    // Real traces cross pages. The first request's late spans have no parent.
    for (long trace = firstTrace - count; trace < firstTrace - count + LATE_TRACES; trace++) {
      traces.serve(trace, rootId(trace), time.part(0, 1_000), DEPTH_MAX);
    }
    traces.byPod.forEach((pod, calls) ->
        traces.request.pod(pod, _ -> calls.forEach(call -> traces.write(pod, call))));
    return traces.out.toByteArray();
  }

  static byte[] traceId(long trace) {
    SplittableRandom bits = new SplittableRandom(trace);
    return ByteBuffer.allocate(16).putLong(bits.nextLong()).putLong(bits.nextLong()).array();
  }

  private static long rootId(long trace) {
    return new SplittableRandom(~trace).nextLong() | 1;
  }

  /** Adds a server span and its descendants. */
  private void serve(long trace, long parent, TimeSlice time, int depth) {
    int pod = random.nextInt(ExportRequest.PODS);
    long id = parent == 0 ? rootId(trace) : random.nextLong() | 1;
    long server = add(pod, new Call(trace, id, parent, SERVER, time));
    int children = depth < DEPTH_MAX ? random.nextInt(6) : 0;
    for (int i = 0; i < children; i++) {
      int kind = random.nextInt(3) == 0 ? INTERNAL : CLIENT;
      TimeSlice part = time.part(i, children + random.nextInt(3));
      long child = add(pod, new Call(trace, random.nextLong() | 1, server, kind, part));
      if (kind == CLIENT && !isDatabaseCall(child)) {
        serve(trace, child, part, depth + 1);
      }
    }
  }

  private static boolean isDatabaseCall(long id) {
    return id % 3 == 0;
  }

  private long add(int pod, Call call) {
    byPod.computeIfAbsent(pod, _ -> new ArrayList<>()).add(call);
    spans++;
    return call.id();
  }

  private void write(int pod, Call call) {
    out.begin(OtlpTag.ScopeItems.ITEMS).bytes(Span.TRACE_ID, traceId(call.trace()));
    out.begin(Span.SPAN_ID).fixed64Value(call.id()).end();
    if (call.parent() != 0) {
      out.begin(Span.PARENT_SPAN_ID).fixed64Value(call.parent()).end();
    }
    out.varint(Span.KIND, call.kind())
        .fixed64(Span.START_TIME_UNIX_NANO, call.time().startUnixNanos())
        .fixed64(Span.END_TIME_UNIX_NANO, call.time().endUnixNanos());
    boolean isError = random.nextInt(40) == 0;
    if (call.kind() == INTERNAL) {
      internal(pod);
    } else if (call.kind() == CLIENT && isDatabaseCall(call.id())) {
      database();
    } else {
      http(isError);
    }
    if (isError) {
      error(call);
    }
    out.end();
  }

  private void internal(int pod) {
    out.string(Span.NAME, ExportRequest.serviceOf(pod) + ".step" + random.nextInt(24));
    if (random.nextInt(4) == 0) {
      request.attribute(Span.ATTRIBUTES, "amount", random.nextInt(100_000) / 100.0);
      request.attribute(Span.ATTRIBUTES, "cached", random.nextBoolean());
    }
  }

  private void database() {
    String table = "table" + random.nextInt(12);
    String verb = random.nextInt(3) == 0 ? "DELETE" : "SELECT id";
    out.string(Span.NAME, "query " + table);
    request.attribute(Span.ATTRIBUTES, "db.system.name", "postgresql");
    request.attribute(Span.ATTRIBUTES, "server.address", "database");
    request.attribute(Span.ATTRIBUTES, "db.query.text", verb + " FROM " + table + " WHERE id = ?");
  }

  private void http(boolean isError) {
    String method = random.nextInt(4) == 0 ? "POST" : "GET";
    String route = "/items/" + random.nextInt(10);
    out.string(Span.NAME, method + " " + route);
    request.attribute(Span.ATTRIBUTES, "http.request.method", method);
    request.attribute(Span.ATTRIBUTES, "http.route", route);
    request.attribute(Span.ATTRIBUTES, "http.response.status_code", isError ? 503L : 200L);
    if (random.nextInt(3) > 0) {
      request.attribute(Span.ATTRIBUTES, "user.id", "user-" + random.nextInt(1_500));
    }
    if (random.nextInt(4) == 0) {
      request.attribute(Span.ATTRIBUTES, "request.id", Long.toHexString(random.nextLong()));
    }
  }

  private void error(Call call) {
    out.begin(Span.EVENTS)
        .fixed64(OtlpTag.Event.TIME_UNIX_NANO, call.time().endUnixNanos())
        .string(OtlpTag.Event.NAME, "exception");
    request.exception(OtlpTag.Event.ATTRIBUTES, random);
    out.end();
    out.begin(Span.STATUS).varint(OtlpTag.Status.CODE, STATUS_ERROR).end();
  }
}
