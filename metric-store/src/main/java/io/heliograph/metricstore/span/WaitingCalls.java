package io.heliograph.metricstore.span;

import io.heliograph.storage.encoding.ByteInput;
import io.heliograph.storage.encoding.ByteOutput;
import io.heliograph.storage.table.LongMap;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Holds call ends for ten to twenty seconds of the tenant's clock, until their counterpart arrives.
 * Confined to one thread.
 */
final class WaitingCalls {

  /** The maximum number of ends per ten-second interval. Further ends are not held. */
  static final int MAX = 20_000;

  /** The call ends that arrived in one ten-second interval. */
  private static final class Ends {

    private final LongMap numbers = new LongMap(16);
    private final List<@Nullable CallEnd> ends = new ArrayList<>();

    @Nullable CallEnd takeOther(CallEnd end) {
      int number = numbers.get(end.call());
      CallEnd other = number == LongMap.ABSENT ? null : ends.get(number);
      if (other == null || other.isCaller() == end.isCaller()) {
        return null;
      }
      ends.set(number, null);
      return other;
    }

    boolean add(CallEnd end) {
      if (ends.size() == MAX || numbers.putIfAbsent(end.call(), ends.size()) != LongMap.ABSENT) {
        return false;
      }
      ends.add(end);
      return true;
    }

    List<CallEnd> left() {
      List<CallEnd> left = new ArrayList<>();
      for (CallEnd end : ends) {
        if (end != null) {
          left.add(end);
        }
      }
      return left;
    }

    void encode(ByteOutput out) {
      List<CallEnd> left = left();
      out.varint(left.size());
      left.forEach(end -> end.encode(out));
    }

    static Ends decode(ByteInput in) {
      Ends ends = new Ends();
      for (int left = in.count(); left > 0; left--) {
        var _ = ends.add(CallEnd.decode(in));
      }
      return ends;
    }
  }

  private Ends older = new Ends();
  private Ends newer = new Ends();

  /** Removes and returns the other end of a call; null if it is not waiting. */
  @Nullable CallEnd takeOther(CallEnd end) {
    CallEnd other = newer.takeOther(end);
    return other == null ? older.takeOther(end) : other;
  }

  /** Adds a waiting end. Returns false at the limit, or if the call already has an entry. */
  boolean add(CallEnd end) {
    return newer.add(end);
  }

  /** Drops the ends that match. */
  void removeIf(Predicate<CallEnd> matches) {
    for (Ends each : List.of(older, newer)) {
      each.ends.replaceAll(end -> end == null || matches.test(end) ? null : end);
    }
  }

  /** Advances by ten seconds, and passes the expired ends to the consumer. */
  void pass(Consumer<CallEnd> alone) {
    List<CallEnd> left = older.left();
    older = newer;
    newer = new Ends();
    left.forEach(alone);
  }

  void encode(ByteOutput out) {
    older.encode(out);
    newer.encode(out);
  }

  void decode(ByteInput in) {
    older = Ends.decode(in);
    newer = Ends.decode(in);
  }
}
