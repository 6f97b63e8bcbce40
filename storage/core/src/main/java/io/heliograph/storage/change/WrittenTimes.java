package io.heliograph.storage.change;

/**
 * The event times of written items, as a few ranges that cover them. An item normally costs a
 * minimum and a maximum. An item far from the others begins a new range, so that one late item does
 * not mark all the time in between as changed. Confined to one thread.
 */
public final class WrittenTimes {

  private static final int RANGES_MAX = 8;

  /** A time at most this far from a range extends it. */
  private static final long GAP_NANOS = 60_000_000_000L;

  private final long[] firsts = new long[RANGES_MAX];
  private final long[] lasts = new long[RANGES_MAX];
  private int size;

  /** The range that contains the previous time. */
  private int current;

  /** Receives a range that includes both ends. */
  @FunctionalInterface
  public interface RangeConsumer {
    void accept(long firstUnixNanos, long lastUnixNanos);
  }

  public void add(long unixNanos) {
    if (size == 0 || unixNanos < firsts[current] || unixNanos > lasts[current]) {
      add(unixNanos, unixNanos);
    }
  }

  /** Adds a time range; both ends are inclusive. */
  public void add(long first, long last) {
    if (size == 0 || distance(current, first, last) > GAP_NANOS) {
      current = rangeFor(first, last);
    }
    firsts[current] = Math.min(firsts[current], first);
    lasts[current] = Math.max(lasts[current], last);
  }

  /** The nearest range; a new one if that is far away and there is room. */
  private int rangeFor(long first, long last) {
    int nearest = 0;
    for (int range = 1; range < size; range++) {
      if (distance(range, first, last) < distance(nearest, first, last)) {
        nearest = range;
      }
    }
    if (size == RANGES_MAX || (size > 0 && distance(nearest, first, last) <= GAP_NANOS)) {
      return nearest;
    }
    firsts[size] = first;
    lasts[size] = last;
    return size++;
  }

  /** Zero for overlapping ranges. Saturates, because exporters can send any time. */
  private long distance(int range, long first, long last) {
    if (first <= lasts[range] && last >= firsts[range]) {
      return 0;
    }
    long distance = first > lasts[range] ? first - lasts[range] : firsts[range] - last;
    return distance < 0 ? Long.MAX_VALUE : distance;
  }

  public boolean isEmpty() {
    return size == 0;
  }

  /** Passes the ranges to the consumer and removes them. */
  public void drain(RangeConsumer consumer) {
    for (int range = 0; range < size; range++) {
      consumer.accept(firsts[range], lasts[range]);
    }
    size = 0;
  }
}
