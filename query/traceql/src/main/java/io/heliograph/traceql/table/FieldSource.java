package io.heliograph.traceql.table;

import io.heliograph.storage.attribute.Level;
import io.heliograph.storage.attribute.ValueRows;
import io.heliograph.storage.attribute.Values;
import io.heliograph.storage.filter.Field;
import io.heliograph.storage.page.BitColumn;
import io.heliograph.storage.page.LongColumn;
import io.heliograph.storage.page.RowSet;
import io.heliograph.traceql.syntax.FieldExpr;
import io.heliograph.traceql.syntax.IntrinsicField;
import io.heliograph.traceql.syntax.Scope;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/** Resolves span fields in a table, and computes the fields that are not stored. */
public final class FieldSource {

  private static final Field NAME = Field.intrinsic("name");
  private static final Field SERVICE = Field.intrinsic("service");

  private FieldSource() {}

  /** Returns a field's values of all types, ignoring attributes with an empty value. */
  public static List<Values> values(FieldExpr.Field field, TableView table) {
    List<Values> own = own(field, table);
    return field instanceof FieldExpr.Attribute
        ? table.intervals().map(intervals -> orOfFirstSpan(own, intervals)).orElse(own)
        : own;
  }

  /** The stored fields from which {@link #values} reads or computes a field. */
  static Stream<Field> inputs(FieldExpr.Field field) {
    return switch (field) {
      case FieldExpr.OfPoint ofPoint -> inputs(ofPoint.field());
      case FieldExpr.Attribute attribute ->
          StoredField.levels(attribute.scope()).stream()
              .map(level -> Field.attribute(level, attribute.name()));
      case FieldExpr.Intrinsic intrinsic ->
          switch (intrinsic.field()) {
            case PARENT -> StoredField.of(IntrinsicField.ID).stream();
            case TRACE_DURATION -> StoredField.of(IntrinsicField.DURATION).stream();
            case NESTED_SET_PARENT -> Stream.of(TraceIntrinsics.PARENT_ID);
            case TRACE_FAILED -> Stream.of(TraceIntrinsics.STATUS);
            case ROOT_NAME -> Stream.of(NAME, TraceIntrinsics.PARENT_ID);
            case ROOT_SERVICE -> Stream.of(SERVICE, TraceIntrinsics.PARENT_ID);
            default -> StoredField.of(intrinsic.field()).stream();
          };
    };
  }

  /** Gives the second span of an interval the values of the first, unless it has its own. */
  private static List<Values> orOfFirstSpan(List<Values> own, Intervals intervals) {
    RowSet lacking = intervals.toRows().copy();
    lacking.andNot(rows(own, lacking.size()));
    if (lacking.isEmpty()) {
      return own;
    }
    List<Values> all = new ArrayList<>(within(own, intervals.fromRowsOf(lacking)));
    if (!lacking.equals(intervals.toRows())) {
      all.addAll(own);
    }
    return all;
  }

  private static List<Values> own(FieldExpr.Field field, TableView table) {
    return switch (field) {
      case FieldExpr.OfPoint(var isFrom, var inner, _) ->
          isFrom ? ofFirstSpan(own(inner, table), table) : own(inner, table);
      case FieldExpr.Attribute attribute -> {
        List<Values> own = attribute(attribute, table);
        yield attribute.ofParent() ? within(own, table.structure().parents()) : own;
      }
      case FieldExpr.Intrinsic intrinsic -> intrinsic(intrinsic.field(), table);
    };
  }

  private static List<Values> ofFirstSpan(List<Values> own, TableView table) {
    return table
        .intervals()
        .map(intervals -> within(own, intervals.fromRowsOf(intervals.toRows())))
        .orElse(List.of());
  }

  private static List<Values> attribute(FieldExpr.Attribute attribute, TableView table) {
    if (attribute.scope() == Scope.NONE) {
      return ownOrResource(attribute.name(), table);
    }
    return stored(
        new Field.Attribute(StoredField.levels(attribute.scope()), attribute.name()), table);
  }

  /** Returns the span attribute's values, falling back to the resource for spans without it. */
  private static List<Values> ownOrResource(String name, TableView table) {
    List<Values> own = stored(Field.attribute(Level.ITEM, name), table);
    List<Values> resourceValues = stored(Field.attribute(Level.RESOURCE, name), table);
    if (own.isEmpty() || resourceValues.isEmpty()) {
      return own.isEmpty() ? resourceValues : own;
    }
    RowSet rowsWithOwnValue = rows(own, table.rowCount());
    List<Values> all = new ArrayList<>(own);
    for (Values values : resourceValues) {
      all.add(values.within(ValueRows.identity(row -> !rowsWithOwnValue.contains(row))));
    }
    return all;
  }

  /** The rows that have one of the values. */
  static RowSet rows(List<Values> fields, int rowCount) {
    RowSet rows = RowSet.none(rowCount);
    for (Values values : fields) {
      rows.or(values.rows().of(RowSet.all(values.count())));
    }
    return rows;
  }

  private static List<Values> stored(Field field, TableView table) {
    List<Values> found = new ArrayList<>(table.spans().resolve(field));
    found.removeIf(values -> values instanceof Values.Empty);
    return found;
  }

  private static List<Values> within(List<Values> fields, int[] targets) {
    ValueRows outer = new RowReferences(targets);
    return fields.stream().map(values -> values.within(outer)).toList();
  }

  private static List<Values> intrinsic(IntrinsicField field, TableView table) {
    SpanColumnTable spans = table.spans();
    return switch (field) {
      case PARENT -> {
        List<Values> ids = spans.resolve(StoredField.of(IntrinsicField.ID).orElseThrow());
        yield within(ids, table.structure().parents());
      }
      case CHILD_COUNT -> ofRows(table.structure().childCounts());
      case NESTED_SET_PARENT -> ofRows(nestedSetParents(table));
      case NESTED_SET_LEFT -> ofRows(table.nestedSets().lefts());
      case NESTED_SET_RIGHT -> ofRows(table.nestedSets().rights());
      case TRACE_DURATION ->
          computed(new TraceIntrinsics(spans).durations(), new RowReferences(table.traces()));
      case TRACE_FAILED ->
          List.of(
              new Values.Flags(
                  BitColumn.of(new TraceIntrinsics(spans).failed()),
                  new RowReferences(table.traces())));
      case ROOT_NAME -> ofRoots(NAME, table);
      case ROOT_SERVICE -> ofRoots(SERVICE, table);
      case INTERVAL -> table.intervals().map(FieldSource::lengths).orElse(List.of());
      default -> stored(StoredField.of(field).orElseThrow(), table);
    };
  }

  /** As in Tempo: the parent's left number, 0 if it is missing, and -1 without a parent ID. */
  private static long[] nestedSetParents(TableView table) {
    RowSet children =
        rows(table.spans().resolveForPresence(TraceIntrinsics.PARENT_ID), table.rowCount());
    int[] parents = table.structure().parents();
    long[] lefts = table.nestedSets().lefts();
    long[] numbers = new long[parents.length];
    Arrays.setAll(
        numbers, row -> !children.contains(row) ? -1 : parents[row] < 0 ? 0 : lefts[parents[row]]);
    return numbers;
  }

  private static List<Values> lengths(Intervals intervals) {
    return computed(intervals.lengths(), ValueRows.ranks(intervals.toRows()));
  }

  private static List<Values> ofRows(long[] numbers) {
    return computed(numbers, ValueRows.identity());
  }

  private static List<Values> ofRoots(Field field, TableView table) {
    return within(table.spans().resolve(field), table.roots());
  }

  /** A column of numbers that were computed for a table. */
  private static List<Values> computed(long[] numbers, ValueRows rows) {
    return List.of(new Values.Longs(LongColumn.of(numbers), rows));
  }

  /**
   * Rows that take their values from elsewhere: their parent, trace, root or interval.
   *
   * @param targets each row's target; negative for none
   */
  @SuppressWarnings("ArrayRecordComponent")
  private record RowReferences(int[] targets) implements ValueRows {

    @Override
    public RowSet of(RowSet values) {
      RowSet rows = RowSet.none(targets.length);
      for (int row = 0; row < targets.length; row++) {
        if (targets[row] >= 0 && values.contains(targets[row])) {
          rows.add(row);
        }
      }
      return rows;
    }

    @Override
    public int[] carry(int[] carried) {
      int[] byRow = new int[targets.length];
      for (int row = 0; row < byRow.length; row++) {
        byRow[row] = targets[row] < 0 ? NOTHING : carried[targets[row]];
      }
      return byRow;
    }
  }
}
