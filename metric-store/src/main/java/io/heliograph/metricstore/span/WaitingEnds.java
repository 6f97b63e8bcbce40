package io.heliograph.metricstore.span;

import io.heliograph.storage.encoding.ByteInput;
import io.heliograph.storage.encoding.ByteOutput;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/**
 * A multimap of call ends in order of arrival. An entry expires at the second {@link #pass} after
 * its key was added. Confined to one thread.
 */
final class WaitingEnds {

  private final ToLongFunction<CallEnd> key;
  private LinkedHashMap<Long, List<CallEnd>> older = new LinkedHashMap<>();
  private LinkedHashMap<Long, List<CallEnd>> newer = new LinkedHashMap<>();
  private int size;

  WaitingEnds(ToLongFunction<CallEnd> key) {
    this.key = key;
  }

  int size() {
    return size;
  }

  void add(CallEnd end) {
    Long of = key.applyAsLong(end);
    (older.containsKey(of) ? older : newer).merge(of, List.of(end), WaitingEnds::join);
    size++;
  }

  /** Nearly all keys have one end, for which an immutable list takes half the memory. */
  private static List<CallEnd> join(List<CallEnd> known, List<CallEnd> more) {
    List<CallEnd> all = known.size() == 1 ? new ArrayList<>(known) : known;
    all.addAll(more);
    return all;
  }

  /** The ends with a key, oldest first. */
  List<CallEnd> get(long of) {
    if (size == 0) {
      return List.of();
    }
    List<CallEnd> ends = newer.get(of);
    return ends != null ? ends : older.getOrDefault(of, List.of());
  }

  /** Removes and returns the ends with a key, oldest first. */
  List<CallEnd> remove(long of) {
    if (size == 0) {
      return List.of();
    }
    List<CallEnd> ends = newer.remove(of);
    ends = ends != null ? ends : older.remove(of);
    if (ends == null) {
      return List.of();
    }
    size -= ends.size();
    return ends;
  }

  /** Removes and returns the ends of the oldest key. There must be one. */
  List<CallEnd> removeOldest() {
    List<CallEnd> ends = (older.isEmpty() ? newer : older).pollFirstEntry().getValue();
    size -= ends.size();
    return ends;
  }

  void removeIf(Predicate<CallEnd> matches) {
    for (Map<Long, List<CallEnd>> each : List.of(older, newer)) {
      each.replaceAll((_, ends) -> {
        List<CallEnd> kept = new ArrayList<>(ends);
        kept.removeIf(matches);
        size -= ends.size() - kept.size();
        return kept;
      });
      each.values().removeIf(List::isEmpty);
    }
  }

  /** Begins the next interval, and passes the expired ends to the consumer. */
  void pass(Consumer<CallEnd> expired) {
    Map<Long, List<CallEnd>> expiring = older;
    older = newer;
    newer = new LinkedHashMap<>();
    for (List<CallEnd> ends : expiring.values()) {
      size -= ends.size();
      ends.forEach(expired);
    }
  }

  /** Writes each route once; later ends refer to it by number. */
  void encode(ByteOutput out) {
    Map<CallRoute, Integer> routes = new HashMap<>();
    for (Map<Long, List<CallEnd>> each : List.of(older, newer)) {
      out.varint(each.values().stream().mapToInt(List::size).sum());
      each.values().stream()
          .flatMap(List::stream)
          .forEach(end -> {
            Integer known = routes.putIfAbsent(end.route(), routes.size());
            out.varint(known == null ? routes.size() - 1 : known);
            if (known == null) {
              end.route().encode(out);
            }
            end.encode(out);
          });
    }
  }

  void decode(ByteInput in) {
    List<CallRoute> routes = new ArrayList<>();
    for (int interval = 0; interval < 2; interval++) {
      pass(_ -> {});
      for (int remaining = in.count(); remaining > 0; remaining--) {
        int route = in.size("route", routes.size());
        if (route == routes.size()) {
          routes.add(CallRoute.decode(in));
        }
        add(CallEnd.decode(in, routes.get(route)));
      }
    }
  }
}
