package io.heliograph.traceql.condition;

import io.heliograph.storage.filter.Field;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.filter.SharedPageFilter;
import io.heliograph.traceql.syntax.Arithmetic;
import io.heliograph.traceql.syntax.FieldExpr;
import io.heliograph.traceql.syntax.FieldOperator;
import io.heliograph.traceql.syntax.FieldOperator.Sort;
import io.heliograph.traceql.syntax.FieldType;
import io.heliograph.traceql.syntax.FieldValue;
import io.heliograph.traceql.syntax.RootTest;
import io.heliograph.traceql.table.Column;
import io.heliograph.traceql.table.Operand;
import io.heliograph.traceql.table.Sources;
import io.heliograph.traceql.table.StoredColumn;
import io.heliograph.traceql.table.TableView;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * Compiles conditions to filters, and value expressions to operands.
 *
 * <p>A field may have several values per span, for example one per event. A comparison with a
 * constant considers all of them. All other expressions use the first value.
 */
public final class ConditionCompiler {

  private static final FieldValue TRUE = new FieldValue.Bool(true);

  private final Sources sources;
  private final ConstantComparison comparisons;

  public ConditionCompiler(Sources sources) {
    this.sources = sources;
    this.comparisons = new ConstantComparison(sources);
  }

  public Sources sources() {
    return sources;
  }

  /** Compiles a condition to a filter on spans. */
  public Filter condition(FieldExpr condition) {
    return switch (RootTest.simplify(condition)) {
      case FieldExpr.Literal literal -> literal.value().equals(TRUE) ? Filter.ALL : Filter.NONE;
      case FieldExpr.Field field -> comparisons.filter(field, FieldOperator.EQUAL, TRUE);
      case FieldExpr.Not not -> Filter.not(condition(not.condition()));
      case FieldExpr.Negative _, FieldExpr.Bucket _ -> Filter.NONE;
      case FieldExpr.Binary binary ->
          switch (binary.operator().sort()) {
            case LOGIC -> logic(binary);
            case COMPARISON, REGEX -> comparison(binary);
            case ARITHMETIC -> Filter.NONE;
          };
    };
  }

  /** Flattens a chain of one operator into a single filter, which can then reorder its parts. */
  private Filter logic(FieldExpr.Binary binary) {
    List<Filter> parts = new ArrayList<>();
    FieldExpr left = binary;
    while (left
            instanceof FieldExpr.Binary(FieldOperator operator, var first, var last, var location)
        && operator == binary.operator()) {
      parts.addFirst(condition(last));
      left = first;
    }
    parts.addFirst(condition(left));
    return binary.operator() == FieldOperator.AND ? new Filter.And(parts) : new Filter.Or(parts);
  }

  private Filter comparison(FieldExpr.Binary binary) {
    FieldOperator operator = binary.operator();
    if (binary.right() instanceof FieldExpr.Literal(FieldValue constant, var location)) {
      return comparison(binary.left(), operator, constant);
    }
    if (binary.left() instanceof FieldExpr.Literal(FieldValue constant, var location)) {
      return comparison(binary.right(), operator.mirrored(), constant);
    }
    Operand left = operand(binary.left());
    Operand right = operand(binary.right());
    return holds(table -> {
      Column first = left.in(table);
      Column second = right.in(table);
      return row -> Comparisons.holds(operator, first.at(row), second.at(row));
    });
  }

  private Filter comparison(FieldExpr left, FieldOperator operator, FieldValue constant) {
    if (left instanceof FieldExpr.Field field) {
      return comparisons.filter(field, operator, constant);
    }
    Operand operand = operand(left);
    if (constant instanceof FieldValue.Nil) {
      boolean isNil = operator == FieldOperator.EQUAL;
      return holds(table -> {
        Column column = operand.in(table);
        return row -> column.at(row) instanceof FieldValue.Nil == isNil;
      });
    }
    Predicate<FieldValue> test = Comparisons.with(operator, constant);
    return holds(table -> {
      Column column = operand.in(table);
      return row -> test.test(column.at(row));
    });
  }

  /** A filter that tests the rows of a table one by one. */
  private Filter holds(Function<TableView, IntPredicate> test) {
    Field name = sources.add(table -> PredicateRows.field(table.rowCount(), test.apply(table)));
    return Filter.exists(name);
  }

  /** Compiles an expression that is used as a value. */
  public Operand operand(FieldExpr value) {
    return switch (value) {
      case FieldExpr.Literal literal -> table -> row -> literal.value();
      case FieldExpr.Field field -> {
        Field name = sources.of(field);
        yield table -> new StoredColumn(table.resolve(name), field.type());
      }
      case FieldExpr.Negative negative ->
          calculation(Arithmetic::negate, operand(negative.number()));
      case FieldExpr.Bucket bucket when bucket.type() == FieldType.DURATION -> {
        Operand durations = operand(bucket.number());
        yield table -> new BucketColumn(durations.in(table));
      }
      case FieldExpr.Bucket bucket -> calculation(Arithmetic::bucket, operand(bucket.number()));
      case FieldExpr.Binary(FieldOperator operator, var left, var right, var location)
          when operator.sort() == Sort.ARITHMETIC ->
          calculation(operator, operand(left), operand(right));
      case FieldExpr.Binary binary -> truth(binary);
      case FieldExpr.Not not -> truth(not);
    };
  }

  private static Operand calculation(UnaryOperator<FieldValue> function, Operand number) {
    return table -> {
      Column column = number.in(table);
      return row -> function.apply(column.at(row));
    };
  }

  private static Operand calculation(FieldOperator operator, Operand left, Operand right) {
    return table -> {
      Column first = left.in(table);
      Column second = right.in(table);
      return row -> Arithmetic.calculate(operator, first.at(row), second.at(row));
    };
  }

  /** Compiles a condition to a boolean value. */
  private Operand truth(FieldExpr condition) {
    SharedPageFilter filter = SharedPageFilter.compile(condition(condition));
    return table -> new TruthColumn(filter.evaluate(table, table.budget()));
  }
}
