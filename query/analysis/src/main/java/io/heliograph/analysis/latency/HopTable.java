package io.heliograph.analysis.latency;

import static java.util.Objects.requireNonNull;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.Iterables;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The hops of a set of intervals, with their times in typical intervals and in the tail. */
final class HopTable {

  static final int ROWS_MAX = 50;

  /** A hop in one sampled path. */
  record Occurrence(Path path, Path.Part part) {

    /** The part as an interval, for an example. */
    Interval interval() {
      return new Interval(path.interval().traceId(), part.span(), part.nanos());
    }
  }

  /** A hop in the sample of one band. */
  record Column(List<Occurrence> occurrences, double meanNanos) {

    static Column of(List<Occurrence> occurrences, Band band) {
      double sum =
          occurrences.stream().mapToDouble(one -> band.weight(one.path) * one.part.nanos()).sum();
      return new Column(occurrences, band.mean(sum));
    }
  }

  /**
   * @param dominantCount the number of the tail's paths in which this hop has the largest excess.
   *     With sampling weights, it is their weighted share of the sample
   */
  record Row(String name, Column typical, Column tail, int dominantCount) {

    double excessNanos() {
      return tail.meanNanos - typical.meanNanos;
    }

    private double size() {
      return Math.max(Math.abs(typical.meanNanos), Math.abs(tail.meanNanos));
    }

    Stream<Hop> hops() {
      return Stream.concat(typical.occurrences.stream(), tail.occurrences.stream())
          .map(occurrence -> occurrence.part.hop());
    }
  }

  private static final String OTHER = Hop.OTHER.name();

  private final List<Row> rows;
  private final Optional<Row> tailHop;

  HopTable(Band typical, Band tail) {
    List<Row> all = rows(typical, tail);
    Optional<String> dominant = dominant(all).map(Row::name);
    Set<String> largest =
        all.stream()
            .filter(row -> !row.name.equals(OTHER))
            .sorted(
                Comparator.comparing((Row row) -> !dominant.equals(Optional.of(row.name)))
                    .thenComparingDouble(row -> -row.size()))
            .limit(ROWS_MAX - 1)
            .map(Row::name)
            .collect(Collectors.toSet());
    List<Row> listed = new ArrayList<>(all.stream().filter(r -> largest.contains(r.name)).toList());
    List<String> order = order(typical, tail, largest);
    listed.sort(Comparator.comparingInt(row -> order.indexOf(row.name)));
    if (listed.size() < all.size()) {
      listed.add(other(all.stream().filter(row -> !largest.contains(row.name)).toList()));
    }
    this.rows = List.copyOf(listed);
    this.tailHop = tail.meanNanos() > typical.meanNanos() ? dominant(all) : Optional.empty();
  }

  /** In the order of the path. */
  List<Row> rows() {
    return rows;
  }

  /** The hop that makes the tail; empty if the tail is not slower. */
  Optional<Row> tailHop() {
    return tailHop;
  }

  /** Counts paths instead of comparing means, which a single outlier can decide. */
  private static Optional<Row> dominant(List<Row> rows) {
    return rows.stream()
        .filter(row -> row.dominantCount > 0 && !row.name.equals(OTHER))
        .max(Comparator.comparingInt(Row::dominantCount).thenComparingDouble(Row::excessNanos));
  }

  private static List<Row> rows(Band typical, Band tail) {
    ListMultimap<String, Occurrence> inTypical = byName(typical);
    ListMultimap<String, Occurrence> inTail = byName(tail);
    Set<String> names = new TreeSet<>(Sets.union(inTypical.keySet(), inTail.keySet()));
    Map<String, Column> usual = Maps.toMap(names, name -> Column.of(inTypical.get(name), typical));
    ToDoubleFunction<Path.Part> excess =
        part -> part.nanos() - requireNonNull(usual.get(part.hop().name())).meanNanos;
    Map<String, Double> dominant = new HashMap<>();
    for (Path path : tail.sample()) {
      path.parts().stream()
          .max(Comparator.comparingDouble(excess))
          .ifPresent(part -> dominant.merge(part.hop().name(), tail.weight(path), Double::sum));
    }
    List<Row> rows = new ArrayList<>();
    usual.forEach((name, column) -> {
      double paths = tail.mean(dominant.getOrDefault(name, 0.0)) * tail.sample().size();
      rows.add(new Row(name, column, Column.of(inTail.get(name), tail), (int) Math.round(paths)));
    });
    return rows;
  }

  private static ListMultimap<String, Occurrence> byName(Band band) {
    ListMultimap<String, Occurrence> occurrences = ArrayListMultimap.create();
    for (Path path : band.sample()) {
      path.parts().forEach(part -> occurrences.put(part.hop().name(), new Occurrence(path, part)));
    }
    return occurrences;
  }

  /** Merges the orders of the paths: a new hop follows the one before it in its path. */
  private static List<String> order(Band typical, Band tail, Set<String> names) {
    List<String> order = new ArrayList<>();
    for (Path path : Iterables.concat(typical.sample(), tail.sample())) {
      int previous = -1;
      for (Path.Part part : path.parts()) {
        String name = part.hop().name();
        if (names.contains(name)) {
          if (!order.contains(name)) {
            order.add(previous + 1, name);
          }
          previous = order.indexOf(name);
        }
      }
    }
    return order;
  }

  private static Row other(List<Row> rows) {
    return new Row(
        OTHER,
        new Column(List.of(), rows.stream().mapToDouble(row -> row.typical.meanNanos).sum()),
        new Column(List.of(), rows.stream().mapToDouble(row -> row.tail.meanNanos).sum()),
        rows.stream().mapToInt(Row::dominantCount).sum());
  }
}
