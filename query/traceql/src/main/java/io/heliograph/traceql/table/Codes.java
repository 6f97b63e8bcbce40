package io.heliograph.traceql.table;

import io.heliograph.storage.attribute.Values;
import io.heliograph.storage.count.ValueCodes;
import io.heliograph.traceql.syntax.FieldValue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;

/**
 * Numbers that stand for values, so that spans are grouped without an object for each. Two numbers
 * may stand for the same value.
 *
 * @param byPlace the number of each row, or of each value of a column
 * @param count how many numbers there are, from 0
 * @param values what a number stands for
 */
@SuppressWarnings("ArrayRecordComponent")
public record Codes(int[] byPlace, int count, IntFunction<FieldValue> values) {

  /** Codes of values that have to be computed. */
  public static Codes of(Column column, int rowCount) {
    Map<FieldValue, Integer> numbers = new HashMap<>();
    List<FieldValue> values = new ArrayList<>();
    int[] byRow = new int[rowCount];
    for (int row = 0; row < rowCount; row++) {
      FieldValue value = column.at(row);
      Integer number = numbers.putIfAbsent(value, values.size());
      if (number == null) {
        values.add(value);
      }
      byRow[row] = number == null ? values.size() - 1 : number;
    }
    return new Codes(byRow, values.size(), values::get);
  }

  /** Codes of the values of a stored column. */
  static Codes of(Values values, ValueReader reader) {
    ValueCodes codes = new ValueCodes(values);
    int[] byValue = new int[values.count()];
    for (int index = 0; index < byValue.length; index++) {
      byValue[index] = codes.code(index);
    }
    return new Codes(
        byValue,
        codes.size(),
        code ->
            switch (values) {
              case Values.Text text -> reader.text(text.column(), code);
              case Values.Binary binary -> reader.binary(binary, code);
              case Values.Longs _ -> reader.whole(codes.value(code).number());
              case Values.Doubles _ -> new FieldValue.Real(codes.value(code).toDouble());
              case Values.Flags _ -> new FieldValue.Bool(codes.value(code).number() == 1);
              case Values.Empty _ -> FieldValue.nil();
            });
  }
}
