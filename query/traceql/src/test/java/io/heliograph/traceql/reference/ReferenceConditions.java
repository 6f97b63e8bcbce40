package io.heliograph.traceql.reference;

import io.heliograph.traceql.syntax.FieldExpr;
import io.heliograph.traceql.syntax.FieldOperator;
import io.heliograph.traceql.syntax.FieldValue;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;

/** Conditions on spans, and values of them. */
final class ReferenceConditions {

  private static final FieldValue TRUE = new FieldValue.Bool(true);

  private final ReferenceFields fields;

  ReferenceConditions(
      ReferenceTrace trace, Map<ReferenceSpan, ReferenceIntervals.Interval> intervals) {
    this.fields = new ReferenceFields(trace, intervals);
  }

  boolean holds(FieldExpr condition, ReferenceSpan span) {
    return switch (condition) {
      case FieldExpr.Literal literal -> literal.value().equals(TRUE);
      case FieldExpr.Field field ->
          fields.values(field, span).stream()
              .anyMatch(value -> compare(FieldOperator.EQUAL, value, TRUE));
      case FieldExpr.Not not -> !holds(not.condition(), span);
      case FieldExpr.Negative _, FieldExpr.Bucket _ -> false;
      case FieldExpr.Binary binary ->
          switch (binary.operator()) {
            case AND -> holds(binary.left(), span) && holds(binary.right(), span);
            case OR -> holds(binary.left(), span) || holds(binary.right(), span);
            default -> compare(binary, span);
          };
    };
  }

  /** A constant is compared with all values of a field; elsewhere the first one stands for it. */
  private boolean compare(FieldExpr.Binary binary, ReferenceSpan span) {
    FieldOperator operator = binary.operator();
    boolean isSwapped = !(binary.right() instanceof FieldExpr.Literal);
    FieldExpr left = isSwapped ? binary.right() : binary.left();
    FieldExpr right = isSwapped ? binary.left() : binary.right();
    if (!(right instanceof FieldExpr.Literal(FieldValue constant, var place))) {
      return compare(operator, value(binary.left(), span), value(binary.right(), span));
    }
    List<FieldValue> values =
        left instanceof FieldExpr.Field field
            ? fields.values(field, span)
            : List.of(value(left, span));
    if (constant instanceof FieldValue.Nil) {
      boolean isNil = values.stream().allMatch(FieldValue.Nil.class::isInstance);
      return isNil == (operator == FieldOperator.EQUAL);
    }
    return values.stream()
        .anyMatch(value -> {
          FieldValue adapted = isId(left) ? id(operator, constant, value) : constant;
          return isSwapped ? compare(operator, adapted, value) : compare(operator, value, adapted);
        });
  }

  private static boolean isId(FieldExpr field) {
    if (field instanceof FieldExpr.OfPoint ofPoint) {
      return isId(ofPoint.field());
    }
    return field instanceof FieldExpr.Intrinsic intrinsic
        && switch (intrinsic.field()) {
          case ID, PARENT_ID, PARENT, TRACE_ID, LINK_SPAN_ID, LINK_TRACE_ID -> true;
          default -> false;
        };
  }

  /** Leading zeros of an ID may be omitted, and letters may be upper case. */
  private static FieldValue id(FieldOperator operator, FieldValue constant, FieldValue value) {
    boolean isEquality = operator == FieldOperator.EQUAL || operator == FieldOperator.NOT_EQUAL;
    if (!isEquality
        || !(constant instanceof FieldValue.Text(String written))
        || !(value instanceof FieldValue.Text(String id))
        || written.isEmpty()) {
      return constant;
    }
    String bare = written.replaceFirst("^0+", "").toLowerCase(Locale.ROOT);
    return bare.equals(id.replaceFirst("^0+", "")) ? value : constant;
  }

  FieldValue value(FieldExpr expression, ReferenceSpan span) {
    return switch (expression) {
      case FieldExpr.Literal literal -> literal.value();
      case FieldExpr.Field field -> fields.first(field, span);
      case FieldExpr.Not not -> new FieldValue.Bool(holds(not, span));
      case FieldExpr.Bucket bucket -> ReferenceArithmetic.bucket(value(bucket.number(), span));
      case FieldExpr.Negative negative ->
          ReferenceArithmetic.calculate(
              FieldOperator.MULTIPLY, value(negative.number(), span), new FieldValue.Int(-1));
      case FieldExpr.Binary binary ->
          binary.operator().sort() == FieldOperator.Sort.ARITHMETIC
              ? ReferenceArithmetic.calculate(
                  binary.operator(), value(binary.left(), span), value(binary.right(), span))
              : new FieldValue.Bool(holds(binary, span));
    };
  }

  /** One matching array element is enough; a negated condition must hold for all elements. */
  private static boolean compare(FieldOperator operator, FieldValue left, FieldValue right) {
    if (left instanceof FieldValue.Nil || right instanceof FieldValue.Nil) {
      return false;
    }
    if (left instanceof FieldValue.Array || right instanceof FieldValue.Array) {
      List<FieldValue> lefts = elements(left);
      List<FieldValue> rights = elements(right);
      FieldOperator positive =
          operator == FieldOperator.NOT_EQUAL
              ? FieldOperator.EQUAL
              : operator == FieldOperator.NOT_MATCHES ? FieldOperator.MATCHES : operator;
      boolean any =
          lefts.stream()
              .anyMatch(one -> rights.stream().anyMatch(two -> compareSingle(positive, one, two)));
      return any != operator.isNegative();
    }
    return compareSingle(operator, left, right);
  }

  /** Nested arrays match nothing. */
  private static boolean compareSingle(FieldOperator operator, FieldValue left, FieldValue right) {
    return switch (operator) {
      case EQUAL -> isComparable(left, right) && order(left, right) == 0;
      case NOT_EQUAL -> isComparable(left, right) && order(left, right) != 0;
      case LESS -> isOrdered(left, right) && order(left, right) < 0;
      case LESS_OR_EQUAL -> isOrdered(left, right) && order(left, right) <= 0;
      case GREATER -> isOrdered(left, right) && order(left, right) > 0;
      case GREATER_OR_EQUAL -> isOrdered(left, right) && order(left, right) >= 0;
      case MATCHES -> left instanceof FieldValue.Text && matches(left, right);
      case NOT_MATCHES -> left instanceof FieldValue.Text && !matches(left, right);
      default -> throw new IllegalArgumentException("comparison: " + operator);
    };
  }

  private static List<FieldValue> elements(FieldValue value) {
    return value instanceof FieldValue.Array(List<FieldValue> elements) ? elements : List.of(value);
  }

  private static boolean matches(FieldValue text, FieldValue pattern) {
    return Pattern.compile(((FieldValue.Text) pattern).text(), Pattern.DOTALL)
        .matcher(((FieldValue.Text) text).text())
        .matches();
  }

  private static boolean isComparable(FieldValue left, FieldValue right) {
    return (left.isNumber() && right.isNumber())
        || (left.getClass() == right.getClass()
            && !(left instanceof FieldValue.Opaque)
            && !(left instanceof FieldValue.Array)
            && !(left instanceof FieldValue.Nil));
  }

  private static boolean isOrdered(FieldValue left, FieldValue right) {
    return (left.isNumber() && right.isNumber())
        || (left instanceof FieldValue.Text && right instanceof FieldValue.Text);
  }

  private static int order(FieldValue left, FieldValue right) {
    if (left.isNumber()) {
      return exact(left).compareTo(exact(right));
    }
    if (left instanceof FieldValue.Text(String one)
        && right instanceof FieldValue.Text(String two)) {
      return Arrays.compare(one.codePoints().toArray(), two.codePoints().toArray());
    }
    return left.equals(right) ? 0 : 1;
  }

  static BigDecimal exact(FieldValue number) {
    return switch (number) {
      case FieldValue.Int(long whole) -> BigDecimal.valueOf(whole);
      case FieldValue.Duration(long nanos) -> BigDecimal.valueOf(nanos);
      case FieldValue.Real(double real) -> new BigDecimal(real);
      default -> throw new IllegalArgumentException("number: " + number);
    };
  }
}
