package io.heliograph.analysis.explain.compare;

import io.heliograph.storage.count.TypedValue;
import io.heliograph.storage.count.ValueCodes;
import io.heliograph.storage.count.ValueCounter;
import io.heliograph.storage.filter.Field;
import io.heliograph.storage.page.BytesDictionary;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Recounts, exactly, the values that were too rare to be kept in some pages. Only the few values
 * that may be frequent overall are recounted.
 */
public final class ValueRecount implements ItemCount<Map<ComparedValue, Long>> {

  /** The bytes of the wanted values. Not changed once the count has begun. */
  private final Map<Field, BytesDictionary> wanted = new HashMap<>();

  private final Map<ComparedValue, Long> totals = new LinkedHashMap<>();

  /**
   * @param values distinct byte strings
   */
  public ValueRecount(List<ComparedValue> values) {
    for (ComparedValue value : values) {
      int ignored =
          wanted
              .computeIfAbsent(value.field(), _ -> new BytesDictionary())
              .add(value.value().bytes());
      totals.put(value, 0L);
    }
  }

  @Override
  public Map<ComparedValue, Long> count(ItemPage page, long[] weights, long all) {
    Map<ComparedValue, Long> counts = new HashMap<>();
    ComparedPageFields.show(
        page,
        weights,
        wanted::containsKey,
        (field, type, owners, items, values) -> {
          BytesDictionary bytes = wanted.get(field);
          if (bytes != null && TypedValue.areBytes(type)) {
            new ValueCounter(
                    (column, entry) ->
                        bytes.find(column.data(), column.start(entry), column.length(entry)) >= 0,
                    (value, sum) -> counts.put(new ComparedValue(field, value), sum))
                .countOwners(new ValueCodes(values.get()), owners, items.weights());
          }
        });
    return counts;
  }

  @Override
  public void add(Map<ComparedValue, Long> page, long all) {
    page.forEach((value, counts) -> totals.computeIfPresent(value, (same, sum) -> sum + counts));
  }

  /** The {@link PackedCounts} of the values, in their order. */
  public List<Long> counts() {
    return List.copyOf(totals.values());
  }
}
