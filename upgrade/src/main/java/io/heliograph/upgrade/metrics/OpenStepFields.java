package io.heliograph.upgrade.metrics;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.primitives.Bytes;
import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.base.tenant.Callees;
import io.heliograph.base.tenant.ServiceId;
import io.heliograph.metricstore.span.SpanSteps;
import io.heliograph.wire.trace.CalleeName;
import java.util.List;

/**
 * Converts the open steps of span metrics, which the metric manifest contains. They hold the counts
 * of the last seconds, whose spans are not replayed. Confined to one thread.
 */
final class OpenStepFields {

  // Each constant is the first version with those fields. Version 1 has no header.
  private static final int WITH_ENVIRONMENTS = 2;
  private static final int WITH_FEATURES = 3;
  private static final int WITH_USED_KEYS = 4;
  private static final int CURRENT = 5;

  /** The cardinality limits before they were stored. */
  private static final int OPERATIONS_MAX = 20_000;

  private static final int OTHER_KEYS_MAX = 4_000;

  // The connections of a route.
  private static final int MESSAGING = 1;
  private static final int DATABASE = 2;

  // The flags of a call's end.
  private static final int CALLER = 1;
  private static final int ERROR = 2;
  private static final int MESSAGE = 4;

  /** A table of waiting calls has the previous interval and the current one. */
  private static final int INTERVALS = 2;

  private final int version;
  private final Transcoder copy;

  /** The routes so far in a table of waiting calls. */
  private int routes;

  private OpenStepFields(int version, ByteInput in) {
    this.version = version;
    this.copy = new Transcoder(in);
  }

  /** Returns the same array if there is nothing to convert. */
  static byte[] convert(byte[] steps) {
    if (steps.length <= 1) {
      // One zero byte meant that the spans before the next time frame are not counted.
      return steps.length == 0 ? steps : SpanSteps.pausedUntil(0).unsafeArray();
    }
    boolean hasHeader = steps[0] == 0;
    int version = hasHeader ? steps[1] : 1;
    if (version < 1 || version >= CURRENT) {
      return steps;
    }
    OpenStepFields fields = new OpenStepFields(version, new ByteInput(steps, hasHeader ? 2 : 0));
    fields.copy.out.u8(0);
    fields.copy.out.u8(CURRENT);
    fields.copy.varint(); // the second of the last check
    fields.copy.list(fields::tenant);
    return fields.copy.out.toByteArray();
  }

  private void tenant() {
    copy.byteString();
    copy.bytes(5 * Long.BYTES); // clocks
    knownKeys(1, OPERATIONS_MAX);
    if (version >= WITH_ENVIRONMENTS) {
      for (int table = 0; table < 4; table++) {
        waitingCalls();
      }
    } else {
      splitWaitingCalls();
    }
    copy.addZeros(INTERVALS + 1); // recent spans, and the origins that called
    handlers();
    copy.addZeros(1); // services
    knownKeys(WITH_FEATURES, OTHER_KEYS_MAX); // instances
    knownKeys(WITH_FEATURES, OTHER_KEYS_MAX); // error patterns
    knownKeys(WITH_USED_KEYS, OTHER_KEYS_MAX); // versions
    copy.list(this::step);
  }

  private void knownKeys(int firstVersion, int limit) {
    copy.out.varint(version >= WITH_USED_KEYS ? copy.in.varint() : limit);
    keyHashes(firstVersion); // admitted
    keyHashes(WITH_USED_KEYS);
  }

  private void keyHashes(int firstVersion) {
    if (version < firstVersion) {
      copy.addZeros(2);
      return;
    }
    copy.list(copy::u64);
    if (version < WITH_ENVIRONMENTS) {
      copy.addZeros(1);
      return;
    }
    copy.list(() -> {
      copy.u64();
      copy.varint();
    });
  }

  private void waitingCalls() {
    routes = 0;
    for (int interval = 0; interval < INTERVALS; interval++) {
      copy.list(() -> {
        if (copy.varint() == routes) {
          routes++;
          copy.byteString();
          copy.byteString();
          copy.u8();
          copy.byteString();
        }
        copy.bytes(2 * Long.BYTES + 1); // span, parent, flags
        copy.doubles(1); // weight
        copy.varint();
        copy.u64();
      });
    }
  }

  /** Version 1 has one table for callers and callees, and one key for both ends of a call. */
  private void splitWaitingCalls() {
    List<EndTable> tables = List.of(new EndTable(), new EndTable());
    ByteInput in = copy.in;
    for (int interval = 0; interval < INTERVALS; interval++) {
      for (int remaining = in.count(); remaining > 0; remaining--) {
        long call = in.u64();
        int bits = in.u8();
        int connection = (bits >> 2) & 3;
        ByteOutput end = tables.get((bits & CALLER) != 0 ? 0 : 1).addEnd();
        end.string(""); // environment
        end.byteString(in.byteString());
        end.u8(connection);
        end.byteString(in.byteString());
        end.u64(call);
        end.u64(call);
        end.u8((bits & (CALLER | ERROR)) | (connection == MESSAGING ? MESSAGE : 0));
        end.doubleBits(in.doubleBits());
        end.varint(in.varint());
        end.u64(in.u64());
      }
      tables.forEach(EndTable::endInterval);
    }
    tables.forEach(table -> copy.out.bytes(table.intervals));
    copy.addZeros(2 * INTERVALS); // consumed calls, children
  }

  /** A table of waiting calls in which each end has its own route. */
  private static final class EndTable {
    final ByteOutput intervals = new ByteOutput(64);
    private final ByteOutput ends = new ByteOutput(64);
    private int routes;
    private int count;

    /** Returns the output for the route and the end. */
    ByteOutput addEnd() {
      count++;
      ends.varint(routes++);
      return ends;
    }

    void endInterval() {
      intervals.varint(count);
      intervals.bytes(ends);
      ends.clear();
      count = 0;
    }
  }

  /** Versions 2 to 4 have the service that last handled each route. */
  private void handlers() {
    Callees callees = new Callees();
    ByteInput in = copy.in;
    for (int remaining = version >= WITH_ENVIRONMENTS ? in.count() : 0;
        remaining > 0;
        remaining--) {
      String environment = in.string();
      ServiceId caller = service(in.byteString());
      int connection = in.u8();
      String peer = in.string();
      ServiceId handler = service(in.byteString());
      if (connection != MESSAGING && connection != DATABASE && !peer.isEmpty()) {
        callees.addHandled(new Callees.Route(environment, caller, CalleeName.parse(peer)), handler);
      }
    }
    callees.encode(copy.out);
  }

  /** The byte 0xFF separates a name from its namespace. */
  private static ServiceId service(byte[] joined) {
    int end = Bytes.indexOf(joined, (byte) 0xFF);
    return end < 0
        ? new ServiceId("", new String(joined, UTF_8))
        : new ServiceId(
            new String(joined, end + 1, joined.length - end - 1, UTF_8),
            new String(joined, 0, end, UTF_8));
  }

  private void step() {
    copy.u64();
    sums(this::operation);
    sums(() -> copy.doubles(1)); // versions
    sums(this::call);
    if (version >= WITH_FEATURES) {
      sums(() -> copy.doubles(4)); // instances
      sums(() -> copy.doubles(1)); // error patterns
    } else {
      copy.addZeros(2);
    }
  }

  private void sums(Runnable value) {
    copy.list(() -> {
      copy.byteString();
      value.run();
    });
  }

  private void operation() {
    copy.doubles(1);
    for (int status = 0; status < 3; status++) {
      if (copy.u8() != 0) {
        durations();
      }
    }
    // The exponential histogram: a bit for each bucket with a count, the counts, and the sum.
    int buckets = version >= WITH_FEATURES ? copy.in.u32() : 0;
    copy.out.u32(buckets);
    features(Integer.bitCount(buckets) + 1);
  }

  private void call() {
    durations();
    durations();
    copy.doubles(1); // failed
    features(6); // outcomes, network time
  }

  private void durations() {
    copy.doubles(Long.bitCount(copy.varint()) + 1);
    if (copy.varint() != 0) {
      copy.bytes(4 * Long.BYTES); // the slowest span
    }
  }

  private void features(int doubles) {
    for (int i = 0; i < doubles; i++) {
      copy.out.doubleBits(version >= WITH_FEATURES ? copy.in.doubleBits() : 0);
    }
  }
}
