package io.heliograph.analysis.explain.compare;

import static java.util.Objects.requireNonNull;

import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.count.TypedValue;
import io.heliograph.storage.filter.Field;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The value counts of all fields, in one shard or in all. Confined to one thread at a time.
 *
 * @param isInexact whether a field was counted that may have been missed before
 */
public record CountedFields(Map<Field, FieldTotals> fields, boolean isInexact) {

  /**
   * Adds the counts of several shards.
   *
   * @param scales one for each part
   */
  public static CountedFields sum(
      List<CountedFields> parts, List<Downscale> scales, SearchBudget budget) {
    Map<Field, FieldTotals> sum = new HashMap<>();
    for (int i = 0; i < parts.size(); i++) {
      Downscale scale = scales.get(i);
      parts
          .get(i)
          .fields
          .forEach((field, totals) ->
              sum.computeIfAbsent(field, _ -> new FieldTotals()).add(totals, scale));
    }
    budget.reserve(sum.values().stream().mapToLong(FieldTotals::sizeBytes).sum());
    return new CountedFields(sum, parts.stream().anyMatch(CountedFields::isInexact));
  }

  /**
   * The values that may be frequent overall, but were too rare to be kept in some pages.
   *
   * @param all the total number of items
   */
  public List<ComparedValue> uncertain(long all) {
    List<ComparedValue> uncertain = new ArrayList<>();
    fields.forEach((field, counted) ->
        counted
            .values()
            .forEach((value, valueTotals) -> {
              long missed = counted.missed(valueTotals);
              if (missed != 0
                  && TypedValue.areBytes(value.type())
                  && Frequency.isSignificant(valueTotals.counts() + missed, all)) {
                uncertain.add(new ComparedValue(field, value));
              }
            }));
    return uncertain;
  }

  /** Sets the exact counts of an {@linkplain #uncertain uncertain} value. */
  public void correct(ComparedValue value, long counts) {
    requireNonNull(fields.get(value.field()), "field").correct(value.value(), counts);
  }

  /** The frequent fields, the greatest difference first. */
  public List<ComparedField> compare(long all, boolean onlyRanges) {
    return fields.entrySet().stream()
        .filter(field -> Frequency.isKept(field.getValue().items(), all))
        .map(field -> ComparedField.of(field.getKey(), field.getValue(), all, onlyRanges))
        .sorted(ComparedField.ORDER)
        .toList();
  }
}
