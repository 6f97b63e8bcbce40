package io.heliograph.traceql.condition;

import io.heliograph.storage.filter.Field;
import io.heliograph.storage.filter.Filter;
import io.heliograph.traceql.syntax.FieldExpr;
import io.heliograph.traceql.syntax.FieldOperator;
import io.heliograph.traceql.syntax.FieldOperator.Sort;
import io.heliograph.traceql.syntax.FieldValue;
import io.heliograph.traceql.syntax.IntrinsicField;
import io.heliograph.traceql.syntax.RootTest;
import io.heliograph.traceql.table.StoredField;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Pushes conditions down to the store. Each filter matches every span that meets the condition, and
 * as few other spans as possible.
 */
public final class CandidateFilter {

  private CandidateFilter() {}

  public static Filter of(FieldExpr condition) {
    return switch (RootTest.simplify(condition)) {
      case FieldExpr.Literal(FieldValue value, var location) ->
          value.equals(new FieldValue.Bool(true)) ? Filter.ALL : Filter.NONE;
      case FieldExpr.Field field ->
          comparison(field, FieldOperator.EQUAL, new FieldValue.Bool(true));
      case FieldExpr.Not not -> Filter.ALL;
      case FieldExpr.Negative _, FieldExpr.Bucket _ -> Filter.ALL;
      case FieldExpr.Binary binary ->
          switch (binary.operator()) {
            case AND -> and(of(binary.left()), of(binary.right()));
            case OR -> or(of(binary.left()), of(binary.right()));
            default -> comparison(binary.operator(), binary.left(), binary.right());
          };
    };
  }

  private static Filter comparison(FieldOperator operator, FieldExpr left, FieldExpr right) {
    if (left instanceof FieldExpr.Field field
        && right instanceof FieldExpr.Literal(FieldValue constant, var location)) {
      return comparison(field, operator, constant);
    }
    if (right instanceof FieldExpr.Field field
        && left instanceof FieldExpr.Literal(FieldValue constant, var location)) {
      return comparison(field, operator.mirrored(), constant);
    }
    boolean comparesWithNil = isNil(left) || isNil(right);
    return comparesWithNil ? Filter.ALL : and(presence(left), presence(right));
  }

  private static boolean isNil(FieldExpr expression) {
    return expression instanceof FieldExpr.Literal(FieldValue.Nil nil, var location);
  }

  private static Filter comparison(
      FieldExpr.Field field, FieldOperator operator, FieldValue constant) {
    Optional<Field> stored = StoredField.of(field);
    if (stored.isEmpty()) {
      return Filter.ALL;
    }
    Field name = stored.get();
    boolean isAttribute = field instanceof FieldExpr.Attribute;
    if (constant instanceof FieldValue.Nil
        && operator == FieldOperator.EQUAL
        && stored.equals(StoredField.of(IntrinsicField.PARENT_ID))) {
      return Filter.not(Filter.exists(name));
    }
    if (constant instanceof FieldValue.Nil
        || operator == FieldOperator.NOT_MATCHES
        || (operator == FieldOperator.NOT_EQUAL && isAttribute)) {
      return operator == FieldOperator.EQUAL ? Filter.ALL : presence(field);
    }
    int idLength =
        field instanceof FieldExpr.Intrinsic intrinsic
            ? StoredField.idLength(intrinsic.field())
            : 0;
    return idLength == 0
        ? ConstantComparison.plain(
            name, operator, ConstantComparison.numbered(field.type(), constant))
        : ConstantComparison.ofId(name, operator, constant, idLength).orElse(Filter.ALL);
  }

  /** Matches the spans that have the attributes that an expression needs. */
  private static Filter presence(FieldExpr value) {
    return switch (value) {
      case FieldExpr.Attribute attribute ->
          StoredField.of(attribute).map(Filter::exists).orElse(Filter.ALL);
      case FieldExpr.Binary(FieldOperator operator, var left, var right, var location)
          when operator.sort() == Sort.ARITHMETIC ->
          and(presence(left), presence(right));
      default -> Filter.ALL;
    };
  }

  public static Filter and(Filter... parts) {
    List<Filter> useful =
        Arrays.stream(parts)
            .flatMap(
                part -> part instanceof Filter.And and ? and.parts().stream() : Stream.of(part))
            .filter(part -> !part.equals(Filter.ALL))
            .toList();
    if (useful.size() < 2 || useful.contains(Filter.NONE)) {
      return useful.contains(Filter.NONE) ? Filter.NONE : only(useful, Filter.ALL);
    }
    return new Filter.And(useful);
  }

  public static Filter or(Filter... parts) {
    List<Filter> useful =
        Arrays.stream(parts)
            .flatMap(part -> part instanceof Filter.Or or ? or.parts().stream() : Stream.of(part))
            .filter(part -> !part.equals(Filter.NONE))
            .toList();
    if (useful.size() < 2 || useful.contains(Filter.ALL)) {
      return useful.contains(Filter.ALL) ? Filter.ALL : only(useful, Filter.NONE);
    }
    return new Filter.Or(useful);
  }

  private static Filter only(List<Filter> parts, Filter otherwise) {
    return parts.isEmpty() ? otherwise : parts.getFirst();
  }

  /** Returns the filter that is likely to be more selective. */
  public static Filter rarer(Filter first, Filter second) {
    return share(second) < share(first) ? second : first;
  }

  /** Guesses the share of spans that match. A conjunction is rarer than each of its parts. */
  private static double share(Filter filter) {
    return switch (filter) {
      case Filter.None _ -> 0;
      case Filter.Compare(Field field, Filter.Comparison comparison, _)
          when comparison == Filter.Comparison.EQUAL ->
          shareOfValue(field);
      case Filter.In in -> Math.min(1, in.values().size() * shareOfValue(in.field()));
      case Filter.Regex _,
          Filter.Word _,
          Filter.Phrase _,
          Filter.WordPrefix _,
          Filter.Substring _ ->
          0.1;
      case Filter.Compare _ -> 0.2;
      case Filter.Exists _ -> 0.5;
      case Filter.Not not -> 1 - share(not.part());
      case Filter.All _ -> 1;
      case Filter.And and ->
          and.parts().stream().mapToDouble(CandidateFilter::share).reduce(1, (a, b) -> a * b);
      case Filter.Or or ->
          Math.min(1, or.parts().stream().mapToDouble(CandidateFilter::share).sum());
    };
  }

  private static double shareOfValue(Field field) {
    return switch (field) {
      case Field.Attribute _ -> 0.01;
      case Field.Intrinsic(String name) ->
          switch (name) {
            case "trace_id", "span_id", "parent_span_id", "link_trace_id", "link_span_id" -> 1e-9;
            case "kind" -> 0.3;
            default -> 0.02;
          };
    };
  }
}
