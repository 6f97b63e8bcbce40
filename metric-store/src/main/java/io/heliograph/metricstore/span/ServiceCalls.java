package io.heliograph.metricstore.span;

import io.heliograph.storage.encoding.ByteInput;
import io.heliograph.storage.encoding.ByteOutput;
import io.heliograph.storage.page.Bytes;
import io.heliograph.wire.Slice;
import io.heliograph.wire.trace.SpanView;
import org.jspecify.annotations.Nullable;

/**
 * Finds the calls between services: a client span with its child server span, or a producer span
 * with its consumer span. Calls to databases and other uninstrumented peers are derived from the
 * caller's span alone. Confined to one thread.
 */
final class ServiceCalls {

  private static final int SERVER = 2;

  private final TenantSteps steps;
  private final WaitingCalls waiting = new WaitingCalls();
  private final PeerName peer = new PeerName();
  private final StepKey key = new StepKey();
  private final Slice text = new Slice();
  private long unpaired;

  ServiceCalls(TenantSteps steps) {
    this.steps = steps;
  }

  /** Whether a span takes part in a call. */
  static boolean isEnd(SpanView span) {
    return span.kind() > SERVER || (span.kind() == SERVER && span.parentSpanId() != 0);
  }

  /** Processes a span for which {@link #isEnd} is true. */
  void take(SpanView span, Bytes service, double weight, long nanos) {
    CallEnd end = CallEnd.of(span, service, peer, weight, nanos);
    if (end.isWhole()) {
      count(end, end.service(), end.peer(), end.connection());
    } else if (!end.isCaller() && span.parentSpanId() == 0) {
      alone(end);
    } else {
      CallEnd other = waiting.takeOther(end);
      if (other != null) {
        pair(end.isCaller() ? end : other, end.isCaller() ? other : end);
      } else if (!waiting.add(end)) {
        unpaired++;
      }
    }
  }

  private void pair(CallEnd caller, CallEnd callee) {
    Connection connection =
        caller.connection() == Connection.MESSAGING ? Connection.MESSAGING : Connection.DIRECT;
    CallSums sums = sums(caller, caller.service(), callee.service(), connection);
    if (sums != null) {
      sums.add(
          caller.weight(), caller.isError() || callee.isError(), caller.nanos(), callee.nanos());
    }
  }

  /** Counts a call with only one end, if that end names its peer. */
  private void alone(CallEnd end) {
    boolean isReceived = !end.isCaller() && end.connection() == Connection.MESSAGING;
    if (end.peer().length() == 0 || !(end.isCaller() || isReceived)) {
      unpaired++;
    } else if (isReceived) {
      count(end, end.peer(), end.service(), end.connection());
    } else {
      count(end, end.service(), end.peer(), end.connection());
    }
  }

  private void count(CallEnd end, Bytes client, Bytes server, Connection connection) {
    CallSums sums = sums(end, client, server, connection);
    if (sums != null) {
      sums.add(end.weight(), end.isError(), end.nanos(), end.nanos());
    }
  }

  /** Null if the call is too late to count. */
  private @Nullable CallSums sums(CallEnd end, Bytes client, Bytes server, Connection connection) {
    OpenStep step = steps.step(end.endUnixNanos());
    if (step == null) {
      unpaired++;
      return null;
    }
    key.first(client.unsafeArray(), 0, client.length());
    text.wrap(server.unsafeArray(), 0, server.length());
    return step.calls().of(key.with(connection.code(), text), steps.known());
  }

  void delete(SpanSeriesFilter filter) {
    waiting.removeIf(filter::matches);
  }

  /** Advances by ten seconds, which expires waiting spans. */
  void pass() {
    waiting.pass(this::alone);
  }

  /** Returns and resets the number of spans that could not be counted as part of a call. */
  long takeUnpaired() {
    long count = unpaired;
    unpaired = 0;
    return count;
  }

  void encode(ByteOutput out) {
    waiting.encode(out);
  }

  void decode(ByteInput in) {
    waiting.decode(in);
  }
}
