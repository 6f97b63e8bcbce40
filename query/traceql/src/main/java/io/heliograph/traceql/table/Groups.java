package io.heliograph.traceql.table;

import io.heliograph.storage.page.RowSet;
import io.heliograph.traceql.syntax.FieldValue;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;

/**
 * Numbers the combinations of field values in a table's rows. Equal combinations may have different
 * numbers.
 *
 * @param byRow the number of each row's combination
 * @param count the number of combinations, numbered from 0
 * @param values returns a combination's values, in field order
 */
@SuppressWarnings("ArrayRecordComponent")
public record Groups(int[] byRow, int count, IntFunction<List<FieldValue>> values) {

  public static Groups of(List<Operand> fields, TableView table) {
    int rowCount = table.rowCount();
    RowSet all = RowSet.all(rowCount);
    Groups groups = new Groups(new int[rowCount], 1, group -> List.of());
    for (int field = 0; field < fields.size(); field++) {
      Codes codes = fields.get(field).in(table).codes(all);
      groups = field == 0 ? first(codes) : groups.divided(codes);
    }
    return groups;
  }

  private static Groups first(Codes codes) {
    return new Groups(
        codes.rows().toArray(), codes.count(), code -> List.of(codes.values().apply(code)));
  }

  private Groups divided(Codes codes) {
    Pairs pairs = Pairs.of(byRow, codes.rows().toArray());
    return new Groups(
        pairs.byRow(),
        pairs.count(),
        pair -> {
          List<FieldValue> all = new ArrayList<>(values.apply(pairs.first(pair)));
          all.add(codes.values().apply(pairs.second(pair)));
          return all;
        });
  }

  /** Returns the groups with equal combinations merged. */
  public Groups distinct() {
    Map<List<FieldValue>, Integer> numbers = new HashMap<>();
    List<List<FieldValue>> combinations = new ArrayList<>();
    int[] distinct = new int[count];
    for (int group = 0; group < count; group++) {
      List<FieldValue> combination = values.apply(group);
      Integer number = numbers.putIfAbsent(combination, combinations.size());
      distinct[group] = number == null ? combinations.size() : number;
      if (number == null) {
        combinations.add(combination);
      }
    }
    int[] rows = Arrays.stream(byRow).map(group -> distinct[group]).toArray();
    return new Groups(rows, combinations.size(), combinations::get);
  }
}
