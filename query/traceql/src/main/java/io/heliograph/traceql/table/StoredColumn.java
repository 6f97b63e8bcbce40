package io.heliograph.traceql.table;

import io.heliograph.storage.attribute.ValueRows;
import io.heliograph.storage.attribute.Values;
import io.heliograph.storage.page.RowSet;
import io.heliograph.traceql.syntax.FieldType;
import io.heliograph.traceql.syntax.FieldValue;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;

/**
 * The first value that each row has of a field. If it has values of several types, they go before
 * each other in the order of {@link #rank}.
 */
public final class StoredColumn implements Column {

  private final List<Values> parts;
  private final ValueReader reader;

  /** Of each part the number of each row's first value; made when asked for single rows. */
  private final List<int[]> firsts = new ArrayList<>();

  /**
   * @param values of the field, of every type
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

  /** Code 0 is for rows without a value; then come the codes of each part. */
  @Override
  public Codes codes(int rowCount) {
    int[] byRow = new int[rowCount];
    List<Codes> ofParts = new ArrayList<>();
    int[] bases = new int[parts.size() + 1];
    bases[0] = 1;
    for (int part = 0; part < parts.size(); part++) {
      ofParts.add(Codes.of(parts.get(part), reader));
      bases[part + 1] = bases[part] + ofParts.get(part).count();
    }
    for (int part = parts.size() - 1; part >= 0; part--) {
      int[] carried = parts.get(part).rows().carry(ofParts.get(part).byPlace());
      for (int row = 0; row < rowCount; row++) {
        byRow[row] = carried[row] == ValueRows.NOTHING ? byRow[row] : bases[part] + carried[row];
      }
    }
    return new Codes(byRow, bases[parts.size()], code -> value(code, bases, ofParts));
  }

  private static FieldValue value(int code, int[] bases, List<Codes> ofParts) {
    if (code == 0) {
      return FieldValue.nil();
    }
    int part = ofParts.size() - 1;
    while (bases[part] > code) {
      part--;
    }
    return ofParts.get(part).values().apply(code - bases[part]);
  }

  @Override
  public double[] numbers(RowSet rows) {
    double[] numbers = new double[rows.size()];
    Arrays.fill(numbers, Double.NaN);
    for (int part = parts.size() - 1; part >= 0; part--) {
      Values values = parts.get(part);
      int[] first = values.rows().firstValues(values.count());
      for (int row = rows.next(0); row >= 0; row = rows.next(row + 1)) {
        if (first[row] != ValueRows.NOTHING) {
          numbers[row] = number(values, first[row]);
        }
      }
    }
    return numbers;
  }

  private static double number(Values values, int index) {
    return switch (values) {
      case Values.Longs longs -> longs.column().at(index);
      case Values.Doubles doubles -> doubles.column().at(index);
      case Values.Text text -> Double.NaN;
      case Values.Flags flags -> Double.NaN;
      case Values.Binary binary -> Double.NaN;
      case Values.Empty empty -> Double.NaN;
    };
  }
}
