package io.heliograph.traceql.table;

import io.heliograph.storage.attribute.Values;
import io.heliograph.storage.count.ValueCodes;
import io.heliograph.storage.page.BytesColumn;
import io.heliograph.storage.page.LongColumn;
import io.heliograph.storage.page.RowCodes;
import io.heliograph.storage.page.RowSet;
import io.heliograph.traceql.syntax.FieldValue;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Integer codes for values, so that spans can be grouped without an object per span. Two codes may
 * represent the same value, and a code may be unused.
 *
 * @param rows the code of each row, or of each value of a column
 * @param count the number of codes, which start at 0
 * @param values maps a code to its value
 */
public record Codes(RowCodes rows, int count, Decoder values) {

  /** Integers below this, such as kinds and HTTP status codes, get codes without hashing. */
  private static final int SMALL = 1 << 10;

  /** Looks up the value of a code. */
  public interface Decoder {
    FieldValue apply(int code);

    /** Adds the value of a code to a dictionary and returns its number there. */
    default int addTo(ValueDictionary dictionary, int code) {
      return dictionary.add(apply(code));
    }
  }

  /** Passes strings to the dictionary as bytes, without decoding them. */
  private record TextDecoder(BytesColumn column, int first, ValueReader reader) implements Decoder {
    @Override
    public FieldValue apply(int code) {
      return reader.text(column, code - first);
    }

    @Override
    public int addTo(ValueDictionary dictionary, int code) {
      int entry = code - first;
      return dictionary.addText(column.dataOf(entry), column.start(entry), column.length(entry));
    }
  }

  /** Codes of values that have to be computed. */
  static Codes of(Column column, RowSet rows) {
    Map<FieldValue, Integer> numbers = new HashMap<>();
    List<FieldValue> values = new ArrayList<>();
    int[] byRow = new int[rows.size()];
    for (int row : rows.toArray()) {
      FieldValue value = column.at(row);
      Integer number = numbers.putIfAbsent(value, values.size());
      if (number == null) {
        values.add(value);
      }
      byRow[row] = number == null ? values.size() - 1 : number;
    }
    return new Codes(RowCodes.of(byRow), values.size(), values::get);
  }

  /**
   * Codes of the values of a stored column.
   *
   * @param rows the rows whose values need codes; other values may get 0
   * @param first the least code to use
   */
  static Codes of(Values values, RowSet rows, int first, ValueReader reader) {
    return switch (values) {
      case Values.Text(BytesColumn column, var _) ->
          ofEntries(column, first, new TextDecoder(column, first, reader));
      case Values.Binary binary ->
          ofEntries(binary.column(), first, code -> reader.binary(binary, code - first));
      case Values.Longs(LongColumn column, var _) when column.bounds().isWithin(0, SMALL - 1) ->
          ofSmallIntegers(column, first, reader);
      case Values.Longs _, Values.Doubles _, Values.Flags _ ->
          ofNumbers(values, values.rows().valuesOf(rows, values.count()), first, reader);
      case Values.Empty empty -> {
        int[] same = new int[empty.count()];
        Arrays.fill(same, first);
        yield new Codes(RowCodes.of(same), first + 1, code -> FieldValue.nil());
      }
    };
  }

  private static Codes ofEntries(BytesColumn column, int first, Decoder decoder) {
    int[] codeOfEntry = ascending(0, column.entryCount(), first);
    return new Codes(column.codes(codeOfEntry), first + codeOfEntry.length, decoder);
  }

  private static Codes ofSmallIntegers(LongColumn column, int first, ValueReader reader) {
    int min = (int) column.bounds().min();
    int end = (int) column.bounds().max() + 1;
    return new Codes(
        RowCodes.lookUp(column, ascending(min, end, first)),
        first + end - min,
        code -> reader.whole((long) code - first + min));
  }

  /** A table whose elements {@code [from, to)} are consecutive codes. */
  private static int[] ascending(int from, int to, int first) {
    int[] table = new int[to];
    for (int i = from; i < to; i++) {
      table[i] = first + i - from;
    }
    return table;
  }

  private static Codes ofNumbers(Values values, RowSet wanted, int first, ValueReader reader) {
    ValueCodes codes = new ValueCodes(values);
    int[] byValue = new int[values.count()];
    for (int index : wanted.toArray()) {
      byValue[index] = first + codes.code(index);
    }
    return new Codes(
        RowCodes.of(byValue),
        first + codes.size(),
        code ->
            switch (values) {
              case Values.Doubles _ -> new FieldValue.Real(codes.value(code - first).toDouble());
              case Values.Flags _ -> new FieldValue.Bool(codes.value(code - first).number() == 1);
              default -> reader.whole(codes.value(code - first).number());
            });
  }
}
