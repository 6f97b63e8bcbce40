package io.heliograph.metricstore.span;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/**
 * The keys of the last two intervals' spans that are no callers, by origin. A service without
 * client spans passes on the context of such a span, so it is the parent of the callee's span.
 * Confined to one thread.
 */
final class RecentSpans {

  /*
   * Few of these spans have a child in another service, and a hash table would cost each of them a
   * cache miss. So keys are only appended, and are compared with the waiting callees once per
   * interval.
   */

  /** The keys of one interval, of 8 bytes each. Further spans are dropped. */
  static final int KEYS_MAX = 200_000;

  /** The limit for the services that made such calls in the previous interval. */
  private static final int CALLER_KEYS_MAX = 2 * KEYS_MAX;

  /** The origins of one interval, which can be as many as the spans. */
  private static final int ORIGINS_MAX = 20_000;

  private static final int ORIGIN_BYTES = 300;

  /** The spans of one origin in one interval. */
  private static final class Keys {
    long[] keys = new long[0];
    int size;

    void add(long[] more, int from, int to) {
      if (size + to - from > keys.length) {
        keys = Arrays.copyOf(keys, Math.max(2 * size, size + to - from));
      }
      System.arraycopy(more, from, keys, size, to - from);
      size += to - from;
    }
  }

  private Map<CallRoute, Keys> previous = new LinkedHashMap<>();
  private Map<CallRoute, Keys> current = new LinkedHashMap<>();
  private int currentSize;

  /** In the order in which they were found, so that equal states have equal encodings. */
  private final Set<CallRoute> callers = new LinkedHashSet<>();

  /** Adds the keys in {@code keys[from, to)}. */
  void add(CallRoute origin, long[] keys, int from, int to) {
    int room = (callers.contains(origin) ? CALLER_KEYS_MAX : KEYS_MAX) - currentSize;
    int count = Math.min(room, to - from);
    if (count > 0
        && (current.size() < ORIGINS_MAX / origin.weight() || current.containsKey(origin))) {
      current.computeIfAbsent(origin, _ -> new Keys()).add(keys, from, from + count);
      currentSize += count;
    }
  }

  /**
   * Removes the waiting children of these spans, and begins the next interval.
   *
   * @param found receives each child with its parent's service and environment
   */
  void pass(WaitingEnds callees, BiConsumer<CallRoute, CallEnd> found) {
    callers.clear();
    for (Map<CallRoute, Keys> interval : List.of(previous, current)) {
      interval.forEach((origin, spans) -> {
        for (int i = 0; i < spans.size && callees.size() > 0; i++) {
          List<CallEnd> children = callees.remove(spans.keys[i]);
          for (int child = 0; child < children.size(); child++) {
            if (children.get(child).isCalledBy(origin.service())) {
              callers.add(origin);
            }
            found.accept(origin, children.get(child));
          }
        }
      });
    }
    previous = current;
    current = new LinkedHashMap<>();
    currentSize = 0;
  }

  /** Assumes that the previous interval had as many spans. */
  long sizeBytes() {
    return 2L * Long.BYTES * currentSize + (long) ORIGIN_BYTES * (previous.size() + current.size());
  }

  /** Drops the spans of the matching origins. */
  void removeIf(Predicate<CallRoute> matches) {
    List.of(previous.keySet(), current.keySet(), callers).forEach(all -> all.removeIf(matches));
    currentSize = current.values().stream().mapToInt(spans -> spans.size).sum();
  }

  void encode(ByteOutput out) {
    for (Map<CallRoute, Keys> interval : List.of(previous, current)) {
      out.varint(interval.size());
      interval.forEach((origin, spans) -> {
        origin.encode(out);
        out.varint(spans.size);
        for (int i = 0; i < spans.size; i++) {
          out.u64(spans.keys[i]);
        }
      });
    }
    out.varint(callers.size());
    callers.forEach(origin -> origin.encode(out));
  }

  void decode(ByteInput in) {
    for (Map<CallRoute, Keys> interval : List.of(previous, current)) {
      currentSize = 0;
      for (int remaining = in.count(); remaining > 0; remaining--) {
        Keys spans = new Keys();
        interval.put(CallRoute.decode(in), spans);
        spans.size = in.count();
        spans.keys = new long[spans.size];
        Arrays.setAll(spans.keys, _ -> in.u64());
        currentSize += spans.size;
      }
    }
    for (int remaining = in.count(); remaining > 0; remaining--) {
      callers.add(CallRoute.decode(in));
    }
  }
}
