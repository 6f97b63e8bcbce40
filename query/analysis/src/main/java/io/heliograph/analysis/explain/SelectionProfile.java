package io.heliograph.analysis.explain;

import com.google.common.math.LongMath;
import io.heliograph.analysis.explain.RequestedSets.Definition;
import io.heliograph.analysis.explain.compare.ComparedField;
import io.heliograph.analysis.explain.compare.PackedCounts;
import io.heliograph.analysis.explain.compare.ValueGroup;
import io.heliograph.storage.attribute.Level;
import io.heliograph.storage.filter.Field;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.filter.Value;
import io.heliograph.storage.search.TimeRange;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * The properties of a selection that would distinguish it trivially: its operations, and the
 * numbers that grow with time. Both follow from a comparison of its earlier half with its later
 * half.
 *
 * @param operations the span names that make up most of it; empty if there are too many
 * @param drift how far the numbers of each field move between the halves
 */
record SelectionProfile(List<String> operations, Map<Field, Double> drift) {

  private static final Field NAME = Field.intrinsic("name");
  private static final Field VERSION = Field.attribute(Level.RESOURCE, "service.version");
  private static final double COVERAGE = 0.9;

  /** With fewer items in one half, the halves differ by the cause of the selection. */
  private static final double HALF_SHARE_MIN = 0.1;

  /** Fewer distinct numbers are codes, not a counter. */
  private static final int NUMBERS_MIN = 4;

  /** The sets to compare for {@link #of}. */
  static RequestedSets halves(Definition selection) {
    long start = selection.range().startUnixNanos();
    long end = selection.range().endUnixNanos();
    long middle = LongMath.mean(start, end);
    return new RequestedSets(
        new Definition(new TimeRange(start, middle), selection.filter(), selection.traceql()),
        Optional.of(
            new Definition(new TimeRange(middle, end), selection.filter(), selection.traceql())));
  }

  /**
   * @param items the {@link PackedCounts} of the halves
   */
  static SelectionProfile of(List<ComparedField> halves, long items) {
    long smaller = Math.min(PackedCounts.selection(items), PackedCounts.baseline(items));
    Map<Field, Double> drift =
        smaller >= HALF_SHARE_MIN * total(items)
            ? halves.stream()
                .collect(Collectors.toMap(ComparedField::field, SelectionProfile::drift))
            : Map.of();
    return new SelectionProfile(operations(halves, items), drift);
  }

  /** The Kolmogorov-Smirnov distance between the halves' numbers beyond chance, from 0 to 1. */
  private static double drift(ComparedField field) {
    List<ValueGroup> numbers =
        field.values().stream()
            .filter(ValueGroup.Range.class::isInstance)
            .sorted(ValueGroup.BY_VALUE)
            .toList();
    double earlier = (double) PackedCounts.selection(field.items());
    double later = (double) PackedCounts.baseline(field.items());
    double chance = Math.sqrt(1 / earlier + 1 / later);
    if (numbers.size() < NUMBERS_MIN || chance >= 1) {
      return 0;
    }
    double lead = 0;
    double distance = 0;
    for (ValueGroup group : numbers) {
      lead +=
          (double) PackedCounts.selection(group.counts()) / earlier
              - (double) PackedCounts.baseline(group.counts()) / later;
      distance = Math.max(distance, Math.abs(lead));
    }
    return Math.max(0, distance - chance) / (1 - chance);
  }

  private static List<String> operations(List<ComparedField> halves, long items) {
    List<ValueGroup> frequent =
        halves.stream()
            .filter(one -> one.field().equals(NAME))
            .flatMap(one -> one.values().stream())
            .sorted(
                Comparator.<ValueGroup>comparingDouble(one -> -total(one.counts()))
                    .thenComparing(ValueGroup.BY_VALUE))
            .toList();
    List<String> names = new ArrayList<>();
    double missing = COVERAGE * total(items);
    for (ValueGroup group : frequent) {
      if (missing > 0 && group instanceof ValueGroup.Single name) {
        names.add(name.value().bytes().utf8());
        missing -= total(name.counts());
      }
    }
    return missing > 0 ? List.of() : names;
  }

  private static double total(long counts) {
    return (double) (PackedCounts.selection(counts) + PackedCounts.baseline(counts));
  }

  /** Limits both sets to the operations. */
  RequestedSets limit(RequestedSets sets) {
    Filter names =
        Filter.or(
            operations.stream()
                .map(name -> Filter.equal(NAME, Value.of(name)))
                .toArray(Filter[]::new));
    UnaryOperator<Definition> limit =
        set -> new Definition(set.range(), Filter.and(set.filter(), names), set.traceql());
    return new RequestedSets(limit.apply(sets.selection()), sets.baseline().map(limit));
  }

  /**
   * Subtracts the difference that time alone makes, and sorts the fields again. A deploy also
   * changes the process and the instance, so the version wins a tie.
   */
  List<ComparedField> withoutDrift(List<ComparedField> fields) {
    return fields.stream()
        .map(one ->
            new ComparedField(
                one.field(),
                Math.max(0, one.difference() - drift.getOrDefault(one.field(), 0.0)),
                one.items(),
                one.values()))
        .sorted(
            Comparator.comparingDouble(ComparedField::difference)
                .reversed()
                .thenComparing(one -> !one.field().equals(VERSION)))
        .toList();
  }
}
