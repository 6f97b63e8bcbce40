package io.heliograph.query.logql;

import static java.util.Objects.requireNonNull;

import io.heliograph.logql.page.LabelColumn;
import io.heliograph.storage.attribute.AttributeColumns;
import io.heliograph.storage.attribute.ValueRows;
import io.heliograph.storage.attribute.ValueType;
import io.heliograph.storage.attribute.Values;
import io.heliograph.storage.count.ValueCodes;
import io.heliograph.storage.page.Bytes;
import io.heliograph.storage.page.BytesColumn;
import io.heliograph.storage.page.RowSet;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Builds the column of a label from several sources, each with a range of codes. A later source
 * overwrites an earlier one. Confined to one thread.
 */
final class LabelColumnBuilder {

  private record Source(int firstCode, IntFunction<String> texts) {}

  private final int rowCount;
  private final List<Source> sources = new ArrayList<>();

  /** The codes of values that were set one by one. */
  private final Map<String, Integer> singleCodes = new HashMap<>();

  private int @Nullable [] codes;
  private int codeCount = 1;

  LabelColumnBuilder(int rowCount) {
    this.rowCount = rowCount;
  }

  /** The code of each row, for the caller to set. */
  int[] codes() {
    if (codes == null) {
      codes = new int[rowCount];
    }
    return codes;
  }

  /**
   * Allocates codes for the values of a source and returns the first one.
   *
   * @param texts decodes a value by its number in the source
   */
  int addSource(int valueCount, IntFunction<String> texts) {
    sources.add(new Source(codeCount, texts));
    codeCount += valueCount;
    return codeCount - valueCount;
  }

  /** Sets the value of one row, unless the value is empty. */
  void set(int row, String text) {
    if (!text.isEmpty()) {
      codes()[row] = singleCodes.computeIfAbsent(text, _ -> addSource(1, number -> text));
    }
  }

  /**
   * Sets the rows that have a non-empty byte string.
   *
   * @param rows maps the values of {@code column} that are not empty to rows
   */
  void addBytes(BytesColumn column, ValueRows rows, Function<Bytes, String> decoder) {
    if (column.entryCount() == 0 || column.end(column.entryCount() - 1) == 0) {
      return;
    }
    int first = addSource(column.entryCount(), entry -> decoder.apply(column.entry(entry)));
    int[] entries = rows.carry(column.entryCodes());
    int[] target = codes();
    for (int row = 0; row < rowCount; row++) {
      if (entries[row] != ValueRows.NOTHING) {
        target[row] = first + entries[row];
      }
    }
  }

  /**
   * Sets the rows that have an attribute that becomes a label. Of several such attributes the last
   * one with a non-empty value counts.
   *
   * @param attributes with as many rows as this column
   */
  void addAttributes(AttributeColumns attributes, String label, Predicate<Bytes> isSource) {
    int firstOfAll = codeCount;
    RowSet ambiguous = RowSet.none(rowCount);
    attributes.forEach(
        isSource,
        (key, type, rows, values) -> {
          if (type != ValueType.ABSENT && type != ValueType.EMPTY) {
            addValues(values.get(), rows, firstOfAll, ambiguous);
          }
        });
    for (int row : ambiguous.toArray()) {
      Map<String, String> labels = new HashMap<>();
      attributes.visit(row, new AttributeTexts().into(labels));
      set(row, labels.getOrDefault(label, ""));
    }
  }

  /**
   * @param ambiguous gets the rows that already have a value of another key or type
   */
  private void addValues(Values values, int[] rows, int firstOfAll, RowSet ambiguous) {
    ValueCodes dictionary = new ValueCodes(values);
    int first = codeCount;
    int[] target = codes();
    for (int i = 0; i < rows.length; i++) {
      int code = dictionary.code(i);
      if (!isEmpty(values.type(), dictionary, code)) {
        if (target[rows[i]] >= firstOfAll && target[rows[i]] < first) {
          ambiguous.add(rows[i]);
        }
        target[rows[i]] = first + code;
      }
    }
    var _ = addSource(dictionary.size(), code -> AttributeTexts.text(dictionary.value(code)));
  }

  private static boolean isEmpty(ValueType type, ValueCodes dictionary, int code) {
    return switch (type) {
      case STRING, BYTES -> requireNonNull(dictionary.entries()).length(code) == 0;
      case VERBATIM -> AttributeTexts.text(dictionary.value(code)).isEmpty();
      default -> false;
    };
  }

  /** Sets every row to its value in a table that the rows refer to. */
  void addReferenced(LabelColumn table, Supplier<int[]> references) {
    if (!table.isAbsent()) {
      int first = addSource(table.codeCount() - 1, number -> table.text(number + 1));
      int[] ofTable = table.codes();
      int[] referenced = references.get();
      Arrays.setAll(
          codes(),
          row ->
              ofTable[referenced[row]] == LabelColumn.MISSING
                  ? LabelColumn.MISSING
                  : first + ofTable[referenced[row]] - 1);
    }
  }

  LabelColumn build() {
    if (codeCount == 1) {
      return LabelColumn.absent(rowCount);
    }
    int[] built = codes();
    boolean isComplete = true;
    for (int row = 0; row < rowCount && isComplete; row++) {
      isComplete = built[row] != LabelColumn.MISSING;
    }
    return new LabelColumn(codeCount, isComplete, () -> built, this::text);
  }

  /** Finds the last source that starts at or before the code. */
  private String text(int code) {
    int low = 0;
    int high = sources.size() - 1;
    while (low < high) {
      int middle = (low + high + 1) >>> 1;
      if (sources.get(middle).firstCode <= code) {
        low = middle;
      } else {
        high = middle - 1;
      }
    }
    return sources.get(low).texts.apply(code - sources.get(low).firstCode);
  }
}
