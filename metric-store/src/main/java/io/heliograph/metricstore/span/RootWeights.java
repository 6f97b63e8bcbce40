package io.heliograph.metricstore.span;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.wire.trace.RootWeight;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Gives the spans of one tenant the {@link RootWeight}s of their traces.
 *
 * <p>A root usually arrives after its children, and holding them back would delay every alert. Each
 * span therefore counts at once with its own weight, and its {@link Addition}s are remembered. For
 * example, a callee's span adds 1 to its operation. Its root arrives 5 s later with the weight 10,
 * and the same addition is repeated with the missing 9, at the span's own time.
 *
 * <p>A broken trace has several roots, of which the {@linkplain RootWeight#heavier heavier} holds.
 * If a second root arrives with the weight 50, the addition is repeated with the missing 40.
 *
 * <p>Most tenants have no such roots, and must not pay for this. Spans are remembered only among a
 * tenant's first ones, and once it has shown that it needs this. The same decides whether they are
 * remembered after their first root. Confined to the second stage of the {@link CountingPipeline}.
 */
final class RootWeights {

  /** Fifteen minutes, which covers the retries of a Collector. */
  private static final int INTERVALS = 90;

  private static final int FIRST_SPANS = 5_000;

  /** Above this, the oldest traces are forgotten. It must be the same on every server. */
  private static final long BYTES_MAX = 32 << 20;

  private static final long UNNEEDED_BYTES_MAX = 4 << 20;
  private static final int TRACE_BYTES = 160;
  private static final int HEIR_BYTES = 160;

  private static final class Trace {
    final long interval;
    final List<Heir> heirs = new ArrayList<>(0);
    @Nullable RootWeight root;

    Trace(long interval) {
      this.interval = interval;
    }
  }

  /**
   * A span that may inherit a weight. It stays after its root, because its call may be paired
   * later.
   *
   * @param additions those that wait for a root
   */
  private record Heir(
      Trace trace, long key, long startUnixNanos, double threshold, List<Addition> additions) {}

  private final TenantSteps steps;
  private final SequencedMap<Long, Trace> traces = new LinkedHashMap<>();

  /** By {@link CallEnd#span}. */
  private final Map<Long, Heir> heirs = new HashMap<>();

  private long interval;
  private int firstSpansLeft = FIRST_SPANS;

  /** Whether a span has inherited a weight, or a root has stated one in an attribute. */
  private boolean isNeeded;

  /** Whether a trace has had roots with different weights. */
  private boolean hasSeveralRoots;

  private long sizeBytes;

  RootWeights(TenantSteps steps) {
    this.steps = steps;
  }

  /** Takes the spans of a request after their operations are counted, and before their calls. */
  void take(List<CountedSpan> spans, boolean withLocations, SpanCapacity capacity) {
    for (CountedSpan span : spans) {
      if (span.parentSpanId() == 0 && (span.weight() > 1 || remembers())) {
        takeRoot(span);
        trim(capacity);
      }
    }
    for (int i = 0; i < spans.size() && (remembers() || !traces.isEmpty()); i++) {
      if (spans.get(i).parentSpanId() != 0) {
        takeChild(spans.get(i), withLocations);
      }
      firstSpansLeft = Math.max(0, firstSpansLeft - 1);
      trim(capacity);
    }
  }

  private boolean remembers() {
    return isNeeded || firstSpansLeft > 0;
  }

  private boolean awaitsSecondRoot() {
    return hasSeveralRoots || firstSpansLeft > 0;
  }

  private void takeRoot(CountedSpan span) {
    Trace trace = trace(span);
    RootWeight earlier = trace.root;
    RootWeight root = new RootWeight(span.startUnixNanos(), span.weight(), span.threshold());
    hasSeveralRoots |= earlier != null && earlier.weight() != root.weight();
    isNeeded |= hasSeveralRoots || span.weight() > Math.max(1, span.threshold());
    trace.root = earlier == null ? root : earlier.heavier(root);
    if (!trace.root.equals(earlier)) {
      for (Heir heir : trace.heirs) {
        heir.additions.forEach(made -> repeat(heir, made, earlier));
        if (!awaitsSecondRoot()) {
          sizeBytes -= sizeBytes(heir);
          heir.additions.clear();
        }
      }
    }
  }

  private void takeChild(CountedSpan span, boolean withLocations) {
    Trace trace = remembers() ? trace(span) : traces.get(span.key(0));
    RootWeight root = trace == null ? null : trace.root;
    boolean mayInherit =
        (root == null || awaitsSecondRoot())
            ? remembers()
            : root.of(span.startUnixNanos(), span.weight(), span.threshold()) > span.weight();
    if (trace != null && mayInherit) {
      Heir heir = heirs.get(span.key(span.spanId()));
      add(
          heir != null
              ? heir
              : newHeir(trace, span.key(span.spanId()), span.startUnixNanos(), span.threshold()),
          new Addition.OfSpan(withLocations, span.detached(span.weight())));
    }
  }

  private Trace trace(CountedSpan span) {
    return traces.computeIfAbsent(
        span.key(0),
        _ -> {
          sizeBytes += TRACE_BYTES;
          return new Trace(interval);
        });
  }

  private Heir newHeir(Trace trace, long key, long startUnixNanos, double threshold) {
    Heir heir = new Heir(trace, key, startUnixNanos, threshold, new ArrayList<>(0));
    trace.heirs.add(heir);
    heirs.put(key, heir);
    sizeBytes += HEIR_BYTES;
    return heir;
  }

  /** Reports an addition to the sums of a call; see {@link Addition.OfCall}. */
  void added(Addition.OfCall.Kind kind, ServiceCalls.Edge edge, CallEnd end, CallEnd other) {
    Heir heir = heirs.isEmpty() ? null : heirs.get(end.span());
    if (heir != null) {
      add(heir, new Addition.OfCall(kind, edge, end.copy(), other.copy()));
    }
  }

  private void add(Heir heir, Addition made) {
    if (heir.trace.root == null || awaitsSecondRoot()) {
      heir.additions.add(made);
      sizeBytes += made.sizeBytes();
    }
    repeat(heir, made, null);
  }

  /** Adds the weight that an addition lacks, if it has counted with that of an earlier root. */
  private void repeat(Heir heir, Addition made, @Nullable RootWeight earlier) {
    double missing = weight(heir, made, heir.trace.root) - weight(heir, made, earlier);
    if (missing > 0) {
      isNeeded = true;
      made.repeat(missing, steps);
    }
  }

  private static double weight(Heir heir, Addition made, @Nullable RootWeight root) {
    return root == null
        ? made.weight()
        : root.of(heir.startUnixNanos, made.weight(), heir.threshold);
  }

  private void trim(SpanCapacity capacity) {
    long max = (isNeeded ? BYTES_MAX * capacity.factor() : UNNEEDED_BYTES_MAX) / capacity.divisor();
    while (sizeBytes > max) {
      forgetOldest();
    }
  }

  /** Advances by ten seconds. */
  void pass() {
    interval++;
    while (!traces.isEmpty() && interval - traces.firstEntry().getValue().interval > INTERVALS) {
      forgetOldest();
    }
  }

  private void forgetOldest() {
    sizeBytes -= TRACE_BYTES;
    for (Heir heir : traces.pollFirstEntry().getValue().heirs) {
      heirs.remove(heir.key);
      sizeBytes -= HEIR_BYTES + sizeBytes(heir);
    }
  }

  private static long sizeBytes(Heir heir) {
    return heir.additions.stream().mapToLong(Addition::sizeBytes).sum();
  }

  /** Forgets the additions of some times, which could bring deleted labels back. */
  void delete(LongPredicate isDeleted) {
    for (Heir heir : heirs.values()) {
      sizeBytes -= sizeBytes(heir);
      heir.additions.removeIf(made -> isDeleted.test(made.unixNanos()));
      sizeBytes += sizeBytes(heir);
    }
  }

  long sizeBytes() {
    return sizeBytes;
  }

  /** Whether this is the initial state. */
  boolean isEmpty() {
    return firstSpansLeft == FIRST_SPANS;
  }

  void encode(ByteOutput out) {
    out.varint(firstSpansLeft);
    out.u8(hasSeveralRoots ? 2 : isNeeded ? 1 : 0);
    out.varint(traces.size());
    traces.forEach((key, trace) -> {
      out.u64(key);
      out.varint(interval - trace.interval);
      out.u8(trace.root == null ? 0 : 1);
      if (trace.root != null) {
        out.u64(trace.root.startUnixNanos());
        out.doubleBits(Double.doubleToRawLongBits(trace.root.weight()));
        out.doubleBits(Double.doubleToRawLongBits(trace.root.threshold()));
      }
      out.varint(trace.heirs.size());
      for (Heir heir : trace.heirs) {
        out.u64(heir.key);
        out.u64(heir.startUnixNanos);
        out.doubleBits(Double.doubleToRawLongBits(heir.threshold));
        out.varint(heir.additions.size());
        heir.additions.forEach(made -> made.encode(out));
      }
    });
  }

  void decode(ByteInput in) {
    firstSpansLeft = in.size("first spans", FIRST_SPANS);
    int need = in.u8();
    isNeeded = need > 0;
    hasSeveralRoots = need > 1;
    for (int remaining = in.count(); remaining > 0; remaining--) {
      long key = in.u64();
      Trace trace = new Trace(interval - in.varint());
      traces.put(key, trace);
      sizeBytes += TRACE_BYTES;
      trace.root = in.u8() == 0 ? null : new RootWeight(in.u64(), number(in), number(in));
      for (int spans = in.count(); spans > 0; spans--) {
        Heir heir = newHeir(trace, in.u64(), in.u64(), number(in));
        for (int additions = in.count(); additions > 0; additions--) {
          heir.additions.add(Addition.decode(in));
        }
        sizeBytes += sizeBytes(heir);
      }
    }
  }

  private static double number(ByteInput in) {
    return Double.longBitsToDouble(in.doubleBits());
  }
}
