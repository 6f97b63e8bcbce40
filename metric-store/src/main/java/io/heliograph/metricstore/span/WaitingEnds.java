package io.heliograph.metricstore.span;

import io.heliograph.base.encoding.ByteHash;
import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.storage.table.SlotTable;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HashMap;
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

  /*
   * Entries are numbered in order of arrival, and a hash table maps keys to numbers. Removing an
   * entry only empties its list. Once the arrays are full, the remaining entries are renumbered.
   * Most spans pass through here, and a linked hash map would cost them several cache misses each.
   */

  private static final int CAPACITY_MIN = 16;
  private static final int NONE = -1;

  /** Random, because clients can predict the keys. It does not affect the order of entries. */
  private static final long SEED = new SecureRandom().nextLong();

  private final ToLongFunction<CallEnd> key;
  private final SlotTable numbers = new SlotTable();
  private long[] keys = new long[CAPACITY_MIN];

  /** The ends of each entry; empty if it was removed. */
  private List<List<CallEnd>> entries = new ArrayList<>();

  /** The entries before this one have all been removed. */
  private int first;

  /** The first entry that was added since the last {@link #pass}. */
  private int firstNewer;

  private int size;

  @SuppressWarnings("UnusedVariable") // keeps the compiler from removing the loads
  private int prefetched;

  WaitingEnds(ToLongFunction<CallEnd> key) {
    this.key = key;
  }

  int size() {
    return size;
  }

  void add(CallEnd end) {
    if (entries.size() == keys.length) {
      compact();
    }
    long of = key.applyAsLong(end);
    int slot = slot(of);
    size++;
    if (slot == NONE) {
      numbers.add(hash(of), append(of, List.of(end)));
    } else if (entries.get(numbers.number(slot)).isEmpty()) {
      numbers.renumber(slot, append(of, List.of(end)));
    } else {
      join(numbers.number(slot), end);
    }
  }

  private int append(long of, List<CallEnd> ends) {
    keys[entries.size()] = of;
    entries.add(ends);
    return entries.size() - 1;
  }

  /** Nearly all keys have one end, for which an immutable list takes half the memory. */
  private void join(int entry, CallEnd end) {
    if (entries.get(entry).size() == 1) {
      entries.set(entry, new ArrayList<>(entries.get(entry)));
    }
    entries.get(entry).add(end);
  }

  private int slot(long of) {
    int hash = hash(of);
    for (int slot = numbers.first(hash); numbers.isTaken(slot); slot = numbers.next(slot)) {
      if (numbers.hash(slot) == hash && keys[numbers.number(slot)] == of) {
        return slot;
      }
    }
    return NONE;
  }

  /** Loads the slot of a key into the CPU's cache. */
  void prefetch(long of) {
    prefetched += numbers.hash(numbers.first(hash(of)));
  }

  private static int hash(long of) {
    return (int) ByteHash.hash(of, SEED);
  }

  /** Renumbers the remaining entries, with room for as many new ones. */
  private void compact() {
    long[] oldKeys = keys;
    List<List<CallEnd>> oldEntries = entries;
    int oldFirstNewer = firstNewer;
    keys = new long[Math.max(CAPACITY_MIN, 2 * size)];
    entries = new ArrayList<>(keys.length);
    numbers.clear();
    firstNewer = 0;
    for (int entry = first; entry < oldEntries.size(); entry++) {
      if (!oldEntries.get(entry).isEmpty()) {
        numbers.add(hash(oldKeys[entry]), append(oldKeys[entry], oldEntries.get(entry)));
        firstNewer += entry < oldFirstNewer ? 1 : 0;
      }
    }
    first = 0;
  }

  /** The ends with a key, oldest first. */
  List<CallEnd> get(long of) {
    int slot = size == 0 ? NONE : slot(of);
    return slot == NONE ? List.of() : entries.get(numbers.number(slot));
  }

  /** Removes and returns the ends with a key, oldest first. */
  List<CallEnd> remove(long of) {
    int slot = size == 0 ? NONE : slot(of);
    return slot == NONE ? List.of() : removeEntry(numbers.number(slot));
  }

  private List<CallEnd> removeEntry(int entry) {
    List<CallEnd> ends = entries.set(entry, List.of());
    size -= ends.size();
    return ends;
  }

  /** Removes and returns the ends of the oldest key. There must be one. */
  List<CallEnd> removeOldest() {
    while (entries.get(first).isEmpty()) {
      first++;
    }
    return removeEntry(first);
  }

  void removeIf(Predicate<CallEnd> matches) {
    for (int entry = first; entry < entries.size(); entry++) {
      List<CallEnd> remaining = new ArrayList<>(removeEntry(entry));
      remaining.removeIf(matches);
      entries.set(entry, remaining);
      size += remaining.size();
    }
  }

  /** Begins the next interval, and passes the expired ends to the consumer. */
  void pass(Consumer<CallEnd> expired) {
    for (; first < firstNewer; first++) {
      removeEntry(first).forEach(expired);
    }
    firstNewer = entries.size();
    if (size < keys.length / 8) {
      compact();
    }
  }

  /** Writes each route once; later ends refer to it by number. */
  void encode(ByteOutput out) {
    Map<CallRoute, Integer> routes = new HashMap<>();
    for (List<List<CallEnd>> interval :
        List.of(entries.subList(0, firstNewer), entries.subList(firstNewer, entries.size()))) {
      out.varint(interval.stream().mapToInt(List::size).sum());
      interval.stream()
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
