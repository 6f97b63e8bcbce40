package io.heliograph.traceql.table;

import io.heliograph.storage.attribute.ValueRows;
import io.heliograph.storage.attribute.Values;
import io.heliograph.storage.page.LongColumn;
import io.heliograph.storage.page.RowSet;
import io.heliograph.traceql.syntax.FieldType;
import io.heliograph.traceql.syntax.FieldValue;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;

/**
 * Each row's first value of a field. If a row has values of several types, {@link #rank} determines
 * their precedence.
 */
public final class StoredColumn implements Column {

  private final List<Values> parts;
  private final ValueReader reader;

  /** For each part, the index of each row's first value. Built on the first single-row access. */
  private final List<int[]> firsts = new ArrayList<>();

  /**
   * @param values the field's values of all types
   */
  public StoredColumn(List<Values> values, FieldType type) {
    this.parts = values.stream().sorted(Comparator.comparingInt(StoredColumn::rank)).toList();
    this.reader = new ValueReader(type);
  }

  private static int rank(Values values) {
    return switch (values) {
      case Values.Text text -> 0;
      case Values.Flags flags -> 1;
      case Values.Longs longs -> 2;
      case Values.Doubles doubles -> 3;
      case Values.Binary binary -> 4 + binary.type().code();
      case Values.Empty empty -> Integer.MAX_VALUE;
    };
  }

  @Override
  public FieldValue at(int row) {
    if (firsts.isEmpty()) {
      parts.forEach(values -> firsts.add(values.rows().firstValues(values.count())));
    }
    for (int part = 0; part < parts.size(); part++) {
      int value = firsts.get(part)[row];
      if (value != ValueRows.NOTHING) {
        return reader.at(parts.get(part), value);
      }
    }
    return FieldValue.nil();
  }

  @Override
  public void retainPresent(RowSet rows) {
    rows.and(FieldSource.rows(parts, rows.size()));
  }

  /** Code 0 is for rows without a value. The codes of each part follow. */
  @Override
  public Codes codes(Selection selection) {
    int[] byRow = new int[parts.isEmpty() ? selection.set().size() : 0];
    List<Codes.Decoder> decoders = new ArrayList<>();
    int[] bases = new int[parts.size() + 1];
    bases[0] = 1;
    for (int part = 0; part < parts.size(); part++) {
      Values values = parts.get(part);
      Codes codes =
          Codes.of(values, values.rows().valuesOf(selection.set(), values.count()), reader);
      int[] carried = values.rows().carry(codes.byPlace());
      byRow =
          part == 0 ? shifted(carried, selection) : filled(byRow, carried, bases[part], selection);
      decoders.add(codes.values());
      bases[part + 1] = bases[part] + codes.count();
    }
    return new Codes(byRow, bases[parts.size()], new PartsDecoder(decoders, bases));
  }

  /** Shifts the codes in place, so that {@link ValueRows#NOTHING} becomes 0. */
  private static int[] shifted(int[] carried, Selection selection) {
    for (int row : selection.rows()) {
      carried[row] -= ValueRows.NOTHING;
    }
    return carried;
  }

  /** Assigns the codes of another part to the rows that have none yet, in place. */
  private static int[] filled(int[] byRow, int[] carried, int base, Selection selection) {
    for (int row : selection.rows()) {
      if (byRow[row] == 0 && carried[row] != ValueRows.NOTHING) {
        byRow[row] = base + carried[row];
      }
    }
    return byRow;
  }

  /**
   * @param bases the first code of each part
   */
  @SuppressWarnings("ArrayRecordComponent")
  private record PartsDecoder(List<Codes.Decoder> parts, int[] bases) implements Codes.Decoder {

    @Override
    public FieldValue apply(int code) {
      int part = part(code);
      return part < 0 ? FieldValue.nil() : parts.get(part).apply(code - bases[part]);
    }

    @Override
    public int addTo(ValueDictionary dictionary, int code) {
      int part = part(code);
      return part < 0
          ? dictionary.add(FieldValue.nil())
          : parts.get(part).addTo(dictionary, code - bases[part]);
    }

    /** -1 for code 0. */
    private int part(int code) {
      int part = parts.size() - 1;
      while (part >= 0 && bases[part] > code) {
        part--;
      }
      return part;
    }
  }

  @Override
  public void readNumbers(int[] rows, double[] target) {
    if (parts.size() == 1
        && parts.getFirst() instanceof Values.Longs(LongColumn column, ValueRows ofValues)
        && ofValues.equals(ValueRows.identity())) {
      long[] numbers = Selection.read(column, rows);
      for (int i = 0; i < rows.length; i++) {
        target[i] = (double) numbers[i];
      }
      return;
    }
    Arrays.fill(target, 0, rows.length, Double.NaN);
    for (Values values : parts.reversed()) {
      int[] first = values.rows().firstValues(values.count());
      for (int i = 0; i < rows.length; i++) {
        if (first[rows[i]] != ValueRows.NOTHING) {
          target[i] = number(values, first[rows[i]]);
        }
      }
    }
  }

  private static double number(Values values, int index) {
    return switch (values) {
      case Values.Longs longs -> longs.column().at(index);
      case Values.Doubles doubles -> doubles.column().at(index);
      case Values.Text _, Values.Flags _, Values.Binary _, Values.Empty _ -> Double.NaN;
    };
  }
}
