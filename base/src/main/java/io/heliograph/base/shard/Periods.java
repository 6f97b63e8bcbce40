package io.heliograph.base.shard;

import static com.google.common.base.Preconditions.checkArgument;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * The periods of one signal, oldest first. Each names the shards that receive the signal, and
 * together they cover all time.
 *
 * <p>Stored data never moves between shards. A change of the shards starts a new period instead,
 * and a read must consider a key's home in every period that it touches. An item's own time selects
 * its period, unless it is {@linkplain #ofItem very late} and no data point.
 *
 * <p>Example: shard 2 is added to [0, 1] at 12:00. Two thirds of the keys keep their home. A key
 * that moves from shard 0 has the {@link #homes} 2 and 0. For a range after 12:00, {@link #between}
 * leaves only the period [0, 1, 2], so each key has one home again.
 *
 * <p>Immutable.
 */
public record Periods(List<Period> all) {

  private static final long LATE_NANOS_MAX = TimeUnit.HOURS.toNanos(1);

  public Periods {
    all = List.copyOf(all);
    checkArgument(
        !all.isEmpty() && all.getFirst().startUnixNanos() == Long.MIN_VALUE,
        "invalid periods (expected: a first period without a start)");
    for (int i = 1; i < all.size(); i++) {
      checkArgument(
          all.get(i).startUnixNanos() > all.get(i - 1).startUnixNanos(),
          "invalid start of period %s (expected: after the start of the previous period)",
          i);
    }
  }

  /** One period that covers all time. */
  public static Periods of(List<Integer> shards) {
    return new Periods(List.of(new Period(Long.MIN_VALUE, shards)));
  }

  /** The period that contains a time. */
  public Period at(long unixNanos) {
    return all.get(indexAt(unixNanos));
  }

  /**
   * The period of a span, a log record or a profile. Only the shard that has an item can recognize
   * its retry, so a span of 11:59:58 belongs to the same period at 11:59:59 and at 12:00:04. An
   * item that is over an hour late uses its receive time, or a removed shard would get data for
   * good.
   *
   * @param itemUnixNanos 0 if the item has no time
   */
  public Period ofItem(long itemUnixNanos, long receivedUnixNanos) {
    boolean isRecent = itemUnixNanos != 0 && itemUnixNanos >= receivedUnixNanos - LATE_NANOS_MAX;
    return at(isRecent ? itemUnixNanos : receivedUnixNanos);
  }

  private int indexAt(long unixNanos) {
    int index = all.size() - 1;
    while (all.get(index).startUnixNanos() > unixNanos) {
      index--;
    }
    return index;
  }

  /**
   * The periods that overlap a time range, both ends inclusive. The first is extended to all
   * earlier times, and the last to all later times.
   */
  public Periods between(long firstUnixNanos, long lastUnixNanos) {
    int first = indexAt(firstUnixNanos);
    int last = Math.max(first, indexAt(lastUnixNanos));
    List<Period> kept = new ArrayList<>(all.subList(first, last + 1));
    kept.set(0, new Period(Long.MIN_VALUE, kept.getFirst().shards()));
    return new Periods(kept);
  }

  /** Whether there is only one period, so that each key has one home. */
  public boolean isSingle() {
    return all.size() == 1;
  }

  /** The distinct homes of a {@linkplain ShardKeys key} in all periods, newest first. */
  public List<Integer> homes(long key) {
    return all.reversed().stream().map(period -> period.home(key)).distinct().toList();
  }

  /** The numbers of the shards of all periods, ascending. */
  public List<Integer> shards() {
    return all.stream().flatMap(period -> period.shards().stream()).distinct().sorted().toList();
  }

  /**
   * Adds a period, unless the last one has the same shards. A period that is already planned is
   * never replaced, because a server may have routed by it: the new one then starts just after it.
   */
  public Periods then(long startUnixNanos, List<Integer> shards) {
    Period last = all.getLast();
    if (last.shards().equals(shards)) {
      return this;
    }
    List<Period> longer = new ArrayList<>(all);
    longer.add(new Period(Math.max(startUnixNanos, last.startUnixNanos() + 1), shards));
    return new Periods(longer);
  }

  /** Gives the keys of some shards to another in all periods. All other keys keep their homes. */
  public Periods replacing(Set<Integer> discarded, int successor) {
    List<Period> replaced = new ArrayList<>();
    for (Period period : all) {
      List<Integer> homes =
          period.shards().stream()
              .map(shard -> discarded.contains(shard) ? successor : shard)
              .toList();
      List<Integer> shards = Set.copyOf(homes).size() == 1 ? homes.subList(0, 1) : homes;
      if (replaced.isEmpty() || !replaced.getLast().shards().equals(shards)) {
        replaced.add(new Period(period.startUnixNanos(), shards));
      }
    }
    return new Periods(replaced);
  }
}
