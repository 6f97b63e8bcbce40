package io.heliograph.traceql.metrics;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.storage.aggregate.GroupNumbers;
import io.heliograph.traceql.evaluation.Label;
import io.heliograph.traceql.syntax.FieldValue;
import io.heliograph.traceql.table.Codes;
import io.heliograph.traceql.table.ValueDictionary;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntUnaryOperator;

/**
 * Numbers the label sets of a function's series from 0. A label set is a chain of pairs, each with
 * the number of the next value and the number of the preceding labels. Without labels there is one
 * series. Confined to one thread.
 */
final class SeriesKeys {

  /** One field of {@code by}. */
  private record Key(String name, ValueDictionary values, PairNumbers prefixes) {}

  private final List<Key> keys;

  SeriesKeys(List<String> names, MemoryTracker memory) {
    this.keys =
        names.stream()
            .map(name -> new Key(name, new ValueDictionary(memory::take), new PairNumbers(memory)))
            .toList();
  }

  int count() {
    return keys.isEmpty() ? 1 : keys.getLast().prefixes.count();
  }

  /**
   * A field by which the groups of a table were split.
   *
   * @param codeOfGroup maps a group to its code in {@code codes}
   */
  record Split(Codes codes, IntUnaryOperator codeOfGroup) {}

  /** The series of each group of a table that has rows. A value is looked up once per table. */
  int[] numbers(GroupNumbers groups, List<Split> fields) {
    int[] series = new int[groups.limit()];
    for (int field = 0; field < keys.size(); field++) {
      extend(series, keys.get(field), groups.used(), fields.get(field));
    }
    return series;
  }

  private static void extend(int[] prefixes, Key key, int[] groups, Split field) {
    // By code: the number of its value plus one.
    int[] known = new int[field.codes.count()];
    for (int group : groups) {
      int code = field.codeOfGroup.applyAsInt(group);
      if (known[code] == 0) {
        known[code] = field.codes.values().addTo(key.values, code) + 1;
      }
      prefixes[group] = key.prefixes.number(known[code] - 1, prefixes[group]);
    }
  }

  /** The series with these values of the fields. */
  int number(List<FieldValue> values) {
    int prefix = 0;
    for (int field = 0; field < keys.size(); field++) {
      Key key = keys.get(field);
      prefix = key.prefixes.number(key.values.add(values.get(field)), prefix);
    }
    return prefix;
  }

  /** Adds another instance's series, and returns a mapping from its numbers to this instance's. */
  int[] addAll(SeriesKeys other) {
    int[] own = {0};
    for (int field = 0; field < keys.size(); field++) {
      Key key = keys.get(field);
      Key theirs = other.keys.get(field);
      int[] before = own;
      own =
          key.prefixes.addAll(
              theirs.prefixes, key.values.addAll(theirs.values), prefix -> before[prefix]);
    }
    return own;
  }

  void encode(ByteOutput out) {
    if (!keys.isEmpty()) {
      out.varint(count());
      for (int series = 0; series < count(); series++) {
        labels(series).forEach(label -> PartialCodec.write(label.value(), out));
      }
    }
  }

  /** Adds encoded series, and returns a mapping from their numbers to this instance's. */
  int[] addAll(ByteInput in) {
    int[] own = new int[keys.isEmpty() ? 1 : in.count()];
    Arrays.setAll(own, _ -> number(keys.stream().map(_ -> PartialCodec.readValue(in)).toList()));
    return own;
  }

  List<Label> labels(int series) {
    Label[] labels = new Label[keys.size()];
    int prefix = series;
    for (int field = labels.length - 1; field >= 0; field--) {
      Key key = keys.get(field);
      labels[field] = new Label(key.name, key.values.value(key.prefixes.first(prefix)));
      prefix = key.prefixes.second(prefix);
    }
    return List.of(labels);
  }
}
