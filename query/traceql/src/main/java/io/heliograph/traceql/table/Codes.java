package io.heliograph.traceql.table;

import io.heliograph.storage.attribute.Values;
import io.heliograph.storage.count.ValueCodes;
import io.heliograph.storage.page.BytesColumn;
import io.heliograph.storage.page.RowSet;
import io.heliograph.traceql.syntax.FieldValue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Integer codes for values, so that spans can be grouped without an object per span. Two codes may
 * represent the same value.
 *
 * @param byPlace the code of each row, or of each value of a column
 * @param count the number of codes, which start at 0
 * @param values maps a code to its value
 */
@SuppressWarnings("ArrayRecordComponent")
public record Codes(int[] byPlace, int count, Decoder values) {

  /** Integers below this, such as kinds and HTTP status codes, are looked up without hashing. */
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
  private record TextDecoder(BytesColumn column, ValueReader reader) implements Decoder {

    @Override
    public FieldValue apply(int code) {
      return reader.text(column, code);
    }

    @Override
    public int addTo(ValueDictionary dictionary, int code) {
      return dictionary.addText(column.dataOf(code), column.start(code), column.length(code));
    }
  }

  /** Codes of values that have to be computed. */
  static Codes of(Column column, Selection selection) {
    Map<FieldValue, Integer> numbers = new HashMap<>();
    List<FieldValue> values = new ArrayList<>();
    int[] byRow = new int[selection.set().size()];
    for (int row : selection.rows()) {
      FieldValue value = column.at(row);
      Integer number = numbers.putIfAbsent(value, values.size());
      if (number == null) {
        values.add(value);
      }
      byRow[row] = number == null ? values.size() - 1 : number;
    }
    return new Codes(byRow, values.size(), values::get);
  }

  /**
   * Codes of the values of a stored column.
   *
   * @param wanted the values whose codes are needed; the others may get 0
   */
  static Codes of(Values values, RowSet wanted, ValueReader reader) {
    return switch (values) {
      case Values.Text(BytesColumn column, var _) ->
          ofEntries(column, wanted, new TextDecoder(column, reader));
      case Values.Binary binary ->
          ofEntries(binary.column(), wanted, code -> reader.binary(binary, code));
      case Values.Longs _, Values.Doubles _, Values.Flags _ -> ofNumbers(values, wanted, reader);
      case Values.Empty empty -> new Codes(new int[empty.count()], 1, code -> FieldValue.nil());
    };
  }

  private static Codes ofEntries(BytesColumn column, RowSet wanted, Decoder decoder) {
    if (!wanted.isSparse()) {
      return new Codes(column.entryCodes(), column.entryCount(), decoder);
    }
    int[] byValue = new int[column.count()];
    for (int index : wanted.toArray()) {
      byValue[index] = column.entryOf(index);
    }
    return new Codes(byValue, column.entryCount(), decoder);
  }

  private static Codes ofNumbers(Values values, RowSet wanted, ValueReader reader) {
    ValueCodes codes = new ValueCodes(values);
    int[] byValue = new int[values.count()];
    // By small number: its code plus one.
    int[] known = new int[SMALL];
    for (int index : wanted.toArray()) {
      long number = codes.number(index);
      if ((number & -SMALL) != 0) {
        byValue[index] = codes.code(index);
      } else {
        if (known[(int) number] == 0) {
          known[(int) number] = codes.code(index) + 1;
        }
        byValue[index] = known[(int) number] - 1;
      }
    }
    return new Codes(
        byValue,
        codes.size(),
        code ->
            switch (values) {
              case Values.Doubles _ -> new FieldValue.Real(codes.value(code).toDouble());
              case Values.Flags _ -> new FieldValue.Bool(codes.value(code).number() == 1);
              default -> reader.whole(codes.value(code).number());
            });
  }
}
