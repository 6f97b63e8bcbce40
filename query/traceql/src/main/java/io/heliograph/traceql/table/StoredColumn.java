package io.heliograph.traceql.table;

import io.heliograph.storage.attribute.ValueRows;
import io.heliograph.storage.attribute.Values;
import io.heliograph.storage.page.LongColumn;
import io.heliograph.storage.page.RowCodes;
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
    this.parts =
        values.size() < 2
            ? values
            : values.stream().sorted(Comparator.comparingInt(StoredColumn::rank)).toList();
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
  public Codes codes(RowSet rows) {
    RowCodes byRow = null;
    List<Codes.Decoder> decoders = new ArrayList<>();
    int[] bases = new int[parts.size() + 1];
    bases[0] = 1;
    for (int part = 0; part < parts.size(); part++) {
      Values values = parts.get(part);
      Codes codes = Codes.of(values, rows, bases[part], reader);
      RowCodes own = values.rows().codes(codes.rows());
      byRow = byRow == null ? own : filled(byRow.toArray(), own.toArray());
      decoders.add(codes.values());
      bases[part + 1] = codes.count();
    }
    return new Codes(
        byRow == null ? RowCodes.of(new int[rows.size()]) : byRow,
        bases[parts.size()],
        new PartsDecoder(decoders, bases));
  }

  /** Assigns the codes of another part to the rows that have none yet, in place. */
  private static RowCodes filled(int[] byRow, int[] others) {
    for (int row = 0; row < byRow.length; row++) {
      if (byRow[row] == RowCodes.NONE) {
        byRow[row] = others[row];
      }
    }
    return RowCodes.of(byRow);
  }

  /**
   * @param bases the first code of each part
   */
  @SuppressWarnings("ArrayRecordComponent")
  private record PartsDecoder(List<Codes.Decoder> parts, int[] bases) implements Codes.Decoder {

    @Override
    public FieldValue apply(int code) {
      int part = part(code);
      return part < 0 ? FieldValue.nil() : parts.get(part).apply(code);
    }

    @Override
    public int addTo(ValueDictionary dictionary, int code) {
      int part = part(code);
      return part < 0 ? dictionary.add(FieldValue.nil()) : parts.get(part).addTo(dictionary, code);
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
  public void readNumbers(RowSet selected, double[] target) {
    if (parts.size() == 1
        && parts.getFirst() instanceof Values.Longs(LongColumn column, ValueRows ofValues)
        && ofValues.equals(ValueRows.identity())) {
      column.read(selected, target);
      return;
    }
    int[] rows = selected.toArray();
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
