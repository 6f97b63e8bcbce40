package io.heliograph.metricstore.manifest;

import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.Maps;
import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.ingestlog.Signal;
import io.heliograph.metricstore.compaction.Windows;
import io.heliograph.metricstore.deletion.SeriesRules;
import io.heliograph.metricstore.deletion.SeriesThinning;
import io.heliograph.storage.budget.ThinnedRange;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.storage.thinning.Thinning;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The effects of a tenant's retention rules on its metrics, as the log has decided them.
 *
 * <p>A thinned day looks like a day on which fewer series were sent. So this record remembers the
 * rules that were applied to each day. The leader then does not repeat a decision, a day is
 * rewritten at most twice, and a query can be warned that series are missing. To keep the record
 * small, only the newest thinned day is stored for each metric.
 *
 * <p>Example: decisions remove series of {@code http_requests} on 1 and 2 March, and series of
 * {@code queue_depth} on 3 March. For a query of {@code http_requests} over that week, {@link
 * #thinnedIn} returns 1 to 2 March, unless the rules cannot have removed the selected series. For
 * {@code queue_depth} it may return 1 to 3 March, which is more than was thinned. For a metric that
 * lost nothing, it returns no range.
 *
 * <p>Immutable.
 *
 * @param extension blocks are stored at least this long; zero without rules
 * @param days the days that have had a decision, by their start in Unix nanoseconds
 * @param lastThinnedDays for each query name of a metric that lost series, the newest such day
 */
public record TenantRetention(
    Duration extension, NavigableMap<Long, Day> days, Map<String, Long> lastThinnedDays) {

  /** The state of a tenant that has never had a rule. */
  public static final TenantRetention NONE =
      new TenantRetention(Duration.ZERO, ImmutableSortedMap.of(), Map.of());

  /**
   * The decisions of one day.
   *
   * @param rewrites those that removed series, oldest first
   * @param last the newest one, whether or not it removed series
   */
  public record Day(List<SeriesRules> rewrites, SeriesRules last) {

    public Day {
      rewrites = List.copyOf(rewrites);
    }

    /** The decisions that need not be repeated, oldest first. */
    public List<SeriesRules> applied() {
      return Stream.concat(rewrites.stream(), Stream.of(last)).distinct().toList();
    }
  }

  public TenantRetention {
    days = ImmutableSortedMap.copyOf(days);
    lastThinnedDays = ImmutableSortedMap.copyOf(lastThinnedDays);
  }

  public TenantRetention withExtension(Duration period) {
    return new TenantRetention(period, days, lastThinnedDays);
  }

  /** Whether a decision is to remove series: it has some, is new, and a rewrite is left. */
  public boolean removes(SeriesThinning decision) {
    List<SeriesRules> rewrites = rewritesOf(decision.dayUnixNanos());
    return !decision.metrics().isEmpty()
        && rewrites.size() < Thinning.REWRITES_MAX
        && !rewrites.contains(decision.rules());
  }

  private List<SeriesRules> rewritesOf(long dayUnixNanos) {
    Day day = days.get(dayUnixNanos);
    return day == null ? List.of() : day.rewrites();
  }

  /** Returns the state after a decision. */
  public TenantRetention with(SeriesThinning decision) {
    long day = decision.dayUnixNanos();
    List<SeriesRules> rewrites = new ArrayList<>(rewritesOf(day));
    Map<String, Long> names = new TreeMap<>(lastThinnedDays);
    if (removes(decision)) {
      rewrites.add(decision.rules());
      decision.queryNames().forEach(name -> names.merge(name, day, Math::max));
    }
    NavigableMap<Long, Day> next = new TreeMap<>(days);
    next.put(day, new Day(rewrites, decision.rules()));
    return new TenantRetention(extension, next, names);
  }

  /**
   * The days of a range in which a query may miss series, from the first to the last.
   *
   * @param isQueried whether the query can select a metric of this name
   * @param mayRemove whether rules can remove series that the query selects
   */
  public Optional<ThinnedRange> thinnedIn(
      TimeRange range, Predicate<String> isQueried, Predicate<SeriesRules> mayRemove) {
    long first = Windows.dayOf(range.startUnixNanos());
    if (days.ceilingKey(first) == null) {
      return Optional.empty();
    }
    long last =
        lastThinnedDays.entrySet().stream()
            .filter(name -> name.getValue() >= first && isQueried.test(name.getKey()))
            .mapToLong(Map.Entry::getValue)
            .max()
            .orElse(Long.MIN_VALUE);
    Map<SeriesRules, Boolean> tested = new HashMap<>();
    List<Long> thinned =
        days.tailMap(first).keySet().stream()
            .filter(day -> day <= last && day < range.endUnixNanos())
            .filter(day ->
                rewritesOf(day).stream()
                    .anyMatch(rules -> tested.computeIfAbsent(rules, mayRemove::test)))
            .toList();
    return thinned.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new ThinnedRange(
                Signal.METRICS.label(),
                thinned.getFirst(),
                thinned.getLast() + Windows.DAY_NANOS - 1,
                false));
  }

  /** Returns the state without the days that start before a time. */
  public TenantRetention since(long unixNanos) {
    return new TenantRetention(
        extension,
        days.tailMap(unixNanos, true),
        Maps.filterValues(lastThinnedDays, day -> day >= unixNanos));
  }

  void encode(ByteOutput out) {
    out.varint(extension.toNanos());
    Map<SeriesRules, Integer> numbers = new LinkedHashMap<>();
    days.values().stream()
        .flatMap(day -> day.applied().stream())
        .forEach(rules -> numbers.putIfAbsent(rules, numbers.size()));
    out.varint(numbers.size());
    numbers.keySet().forEach(rules -> rules.encode(out));
    out.varint(days.size());
    days.forEach((start, day) -> {
      out.u64(start);
      out.varint(day.rewrites().size());
      Stream.concat(day.rewrites().stream(), Stream.of(day.last()))
          .forEach(rules -> out.varint(numbers.getOrDefault(rules, 0)));
    });
    out.varint(lastThinnedDays.size());
    lastThinnedDays.forEach((name, day) -> {
      out.string(name);
      out.u64(day);
    });
  }

  static TenantRetention decode(ByteInput in) {
    Duration extension = Duration.ofNanos(in.varint());
    List<SeriesRules> rules =
        Stream.generate(() -> SeriesRules.decode(in)).limit(in.count()).toList();
    NavigableMap<Long, Day> days = new TreeMap<>();
    for (int i = in.count(); i > 0; i--) {
      long start = in.u64();
      List<SeriesRules> rewrites =
          Stream.generate(() -> rules.get(in.size())).limit(in.count()).toList();
      days.put(start, new Day(rewrites, rules.get(in.size())));
    }
    Map<String, Long> names = new TreeMap<>();
    for (int i = in.count(); i > 0; i--) {
      names.put(in.string(), in.u64());
    }
    return new TenantRetention(extension, days, names);
  }
}
