package io.heliograph.query.records.line;

import static java.util.Objects.requireNonNull;

import io.heliograph.logql.page.LabelColumn;
import io.heliograph.storage.attribute.AttributeColumns;
import io.heliograph.storage.attribute.ValueRows;
import io.heliograph.storage.attribute.ValueType;
import io.heliograph.storage.attribute.Values;
import io.heliograph.storage.count.TypedValue;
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
import java.util.function.IntToDoubleFunction;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Builds the column of a label from several sources, each with a range of codes. A later source
 * overwrites an earlier one. Confined to one thread.
 */
final class LabelColumnBuilder {

  private record Source(int firstCode, IntFunction<String> texts, IntToDoubleFunction numbers) {}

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
    return addSource(valueCount, texts, _ -> Double.NaN);
  }

  private int addSource(ValueCodes dictionary) {
    return addSource(
        dictionary.size(),
        code -> AttributeTexts.text(dictionary.value(code)),
        code -> dictionary.entries() == null ? finiteNumber(dictionary.value(code)) : Double.NaN);
  }

  private static double finiteNumber(TypedValue value) {
    double number =
        switch (value.type()) {
          case INT -> (double) value.number();
          case DOUBLE -> Double.longBitsToDouble(value.number());
          default -> Double.NaN;
        };
    return Double.isFinite(number) ? number : Double.NaN;
  }

  private int addSource(int valueCount, IntFunction<String> texts, IntToDoubleFunction numbers) {
    sources.add(new Source(codeCount, texts, numbers));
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
   * Sets the rows that have an attribute that maps to the label. If there are several, the last
   * non-empty value wins.
   *
   * @param attributes the attribute columns, with as many rows as this column
   */
  void addAttributes(AttributeColumns attributes, String label, Predicate<Bytes> isSource) {
    List<Bytes> keys = new ArrayList<>();
    attributes.visitKeys((key, _) -> {
      if (isSource.test(key)) {
        keys.add(key);
      }
    });
    if (keys.isEmpty() || (keys.size() == 1 && addSingle(attributes.values(keys.getFirst())))) {
      return;
    }
    int firstAttributeCode = codeCount;
    RowSet ambiguous = RowSet.none(rowCount);
    attributes.forEach(
        isSource,
        (key, type, rows, values) -> {
          if (type != ValueType.ABSENT && type != ValueType.EMPTY) {
            addValues(values.get(), rows, firstAttributeCode, ambiguous);
          }
        });
    for (int row : ambiguous.toArray()) {
      Map<String, String> labels = new HashMap<>();
      attributes.visit(row, new AttributeTexts().into(labels));
      set(row, labels.getOrDefault(label, ""));
    }
  }

  /**
   * The usual case: the label has one key with one type. Returns false, without a change, if a row
   * has several values.
   */
  private boolean addSingle(List<Values> byType) {
    if (byType.size() != 1 || byType.getFirst() instanceof Values.Empty) {
      return false;
    }
    Values values = byType.getFirst();
    ValueCodes dictionary = new ValueCodes(values);
    int[] codesByValue = new int[values.count()];
    int unassigned = 0;
    for (int i = 0; i < codesByValue.length; i++) {
      int code = dictionary.code(i);
      boolean isEmpty = isEmpty(values.type(), dictionary, code);
      codesByValue[i] = isEmpty ? ValueRows.NOTHING : codeCount + code;
      unassigned += isEmpty ? 0 : 1;
    }
    int[] codesByRow = values.rows().carry(codesByValue);
    for (int row = 0; row < rowCount; row++) {
      // NOTHING is negative, and becomes MISSING.
      codesByRow[row] = Math.max(codesByRow[row], LabelColumn.MISSING);
      unassigned -= Math.min(codesByRow[row], 1);
    }
    if (unassigned > 0) {
      return false;
    }
    var _ = addSource(dictionary);
    overwrite(codesByRow);
    return true;
  }

  /** Sets the rows whose new code is not missing. New codes are greater than all earlier ones. */
  private void overwrite(int[] newCodes) {
    if (codes != null) {
      for (int row = 0; row < rowCount; row++) {
        newCodes[row] = Math.max(newCodes[row], codes[row]);
      }
    }
    codes = newCodes;
  }

  /**
   * @param ambiguous gets the rows that already have a value of another key or type
   */
  private void addValues(Values values, int[] rows, int firstAttributeCode, RowSet ambiguous) {
    ValueCodes dictionary = new ValueCodes(values);
    int first = codeCount;
    int[] target = codes();
    for (int i = 0; i < rows.length; i++) {
      int code = dictionary.code(i);
      if (!isEmpty(values.type(), dictionary, code)) {
        if (target[rows[i]] >= firstAttributeCode && target[rows[i]] < first) {
          ambiguous.add(rows[i]);
        }
        target[rows[i]] = first + code;
      }
    }
    var _ = addSource(dictionary);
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
      int[] tableCodes = table.codes();
      int[] referenced = references.get();
      Arrays.setAll(
          codes(),
          row ->
              tableCodes[referenced[row]] == LabelColumn.MISSING
                  ? LabelColumn.MISSING
                  : first + tableCodes[referenced[row]] - 1);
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
    return new LabelColumn(codeCount, isComplete, () -> built, this::text, this::number);
  }

  private String text(int code) {
    Source source = sourceOf(code);
    return source.texts.apply(code - source.firstCode);
  }

  private double number(int code) {
    Source source = sourceOf(code);
    return source.numbers.applyAsDouble(code - source.firstCode);
  }

  /** The last source that starts at or before the code. */
  private Source sourceOf(int code) {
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
    return sources.get(low);
  }
}
