package io.heliograph.base.shard;

import static com.google.common.base.Preconditions.checkArgument;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The shards of a cluster, and for each signal the periods that assign its data to them. Data never
 * moves, so a key has one home per period. Immutable.
 *
 * <p>Two kinds of data are not at their key's home: rule results are always in shard 0, and the
 * server's own tenants are {@linkplain #isRouted not routed}.
 *
 * @param version the version of the map's document; 0 if none was written
 * @param shards all shards that may hold data, by ascending number; the first is always shard 0
 */
public record ShardMap(
    long version, List<Shard> shards, Periods spans, Periods logs, Periods points) {

  /** The tenant of the map's document. */
  public static final String TENANT = "_cluster";

  /** The map of a single server, and of a cluster to which no shard was added. */
  public static final ShardMap SINGLE = of(0, List.of(new Shard(0, "", List.of())), List.of(0));

  public ShardMap {
    shards = shards.stream().sorted(Comparator.comparingInt(Shard::number)).toList();
    List<Integer> numbers = shards.stream().map(Shard::number).distinct().toList();
    checkArgument(
        numbers.size() == shards.size() && numbers.contains(0),
        "invalid shards: %s (expected: distinct numbers, including 0)",
        shards.stream().map(Shard::number).toList());
    checkArgument(
        shards.stream().map(Shard::topic).distinct().count() == shards.size(),
        "invalid topics: %s (expected: a different topic for each shard)",
        shards.stream().map(Shard::topic).toList());
    for (Periods periods : List.of(spans, logs, points)) {
      checkArgument(
          numbers.containsAll(periods.shards()),
          "unknown shard in a period: %s (expected: only %s)",
          periods.shards(),
          numbers);
    }
  }

  /** A map with one period, the same for all signals. */
  public static ShardMap of(long version, List<Shard> shards, List<Integer> receiving) {
    Periods periods = Periods.of(receiving);
    return new ShardMap(version, shards, periods, periods, periods);
  }

  /** A map of the shards 0 to {@code count - 1}, without addresses, which all receive data. */
  public static ShardMap ofCount(int count) {
    List<Integer> numbers = IntStream.range(0, count).boxed().toList();
    return of(
        1,
        numbers.stream().map(number -> new Shard(number, Shard.nameOf(number), List.of())).toList(),
        numbers);
  }

  /**
   * Whether a tenant's data is routed. The server's own tenants, such as self-monitoring, stay in
   * the shard of the server that wrote them.
   */
  public static boolean isRouted(String tenant) {
    return !tenant.startsWith("_");
  }

  /** Whether shard 0 is the only shard. */
  public boolean isSingle() {
    return shards.size() == 1;
  }

  /** The numbers of all shards, ascending. */
  public List<Integer> numbers() {
    return shards.stream().map(Shard::number).toList();
  }

  public Optional<Shard> shard(int number) {
    // Shards are sorted and distinct, so a shard's index is at most its number.
    for (int i = Math.min(number, shards.size() - 1); i >= 0; i--) {
      if (shards.get(i).number() == number) {
        return Optional.of(shards.get(i));
      }
    }
    return Optional.empty();
  }

  /**
   * The map without the periods that ended by the given times, and without the shards that are then
   * in no period.
   */
  public ShardMap since(long spansUnixNanos, long logsUnixNanos, long pointsUnixNanos) {
    List<Periods> kept =
        List.of(
            spans.between(spansUnixNanos, Long.MAX_VALUE),
            logs.between(logsUnixNanos, Long.MAX_VALUE),
            points.between(pointsUnixNanos, Long.MAX_VALUE));
    List<Shard> used =
        shards.stream()
            .filter(shard ->
                shard.number() == 0
                    || kept.stream().anyMatch(periods -> periods.shards().contains(shard.number())))
            .toList();
    return new ShardMap(version, used, kept.get(0), kept.get(1), kept.get(2));
  }

  /** The shards that may hold spans of a trace, newest home first. */
  public List<Integer> homesOfTrace(String tenant, long idHigh, long idLow) {
    return isRouted(tenant) ? spans.homes(ShardKeys.ofTrace(idHigh, idLow)) : numbers();
  }
}
