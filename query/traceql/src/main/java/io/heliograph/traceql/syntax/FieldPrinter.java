package io.heliograph.traceql.syntax;

import io.heliograph.syntax.GoDuration;
import io.heliograph.syntax.Literals;
import io.heliograph.syntax.SourceRange;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.stream.Collectors;

/** Prints field expressions. */
final class FieldPrinter {

  private static final int OPERAND = 9;

  private FieldPrinter() {}

  static String filter(SpansetExpr.Filter filter) {
    boolean isAll =
        filter.condition()
                instanceof FieldExpr.Literal(FieldValue.Bool(boolean flag), SourceRange location)
            && flag;
    return isAll ? "{ }" : "{ " + print(filter.condition()) + " }";
  }

  static String list(List<FieldExpr> fields) {
    return fields.stream().map(FieldPrinter::print).collect(Collectors.joining(", ", "(", ")"));
  }

  static String print(FieldExpr expression) {
    return switch (expression) {
      case FieldExpr.Literal literal -> value(literal.value());
      case FieldExpr.Attribute attribute -> attribute(attribute);
      case FieldExpr.Intrinsic intrinsic -> intrinsic.field().text(intrinsic.isScoped());
      case FieldExpr.OfPoint(var isFrom, var field, _) ->
          (isFrom ? "from(" : "to(") + print(field) + ")";
      case FieldExpr.Not not -> "!" + part(not.condition(), FieldOperator.SIGNED_PRECEDENCE);
      case FieldExpr.Negative negative ->
          "-" + part(negative.number(), FieldOperator.SIGNED_PRECEDENCE);
      case FieldExpr.Bucket bucket -> "bucket(" + print(bucket.number()) + ")";
      case FieldExpr.Binary binary -> chain(binary);
    };
  }

  /** Follows the left operands in a loop, because the longest chain would overflow the stack. */
  private static String chain(FieldExpr.Binary last) {
    Deque<String> parts = new ArrayDeque<>();
    FieldExpr rest = last;
    int leftPrecedence = last.operator().precedence();
    while (rest instanceof FieldExpr.Binary binary && precedence(binary) >= leftPrecedence) {
      int precedence = binary.operator().precedence();
      int isRight = binary.operator().isRightAssociative() ? 1 : 0;
      parts.addFirst(part(binary.right(), precedence + 1 - isRight));
      parts.addFirst(binary.operator().text());
      leftPrecedence = precedence + isRight;
      rest = binary.left();
    }
    parts.addFirst(part(rest, leftPrecedence));
    return String.join(" ", parts);
  }

  private static String part(FieldExpr expression, int precedence) {
    return precedence(expression) < precedence ? "(" + print(expression) + ")" : print(expression);
  }

  private static int precedence(FieldExpr expression) {
    boolean isSigned =
        expression instanceof FieldExpr.Not
            || expression instanceof FieldExpr.Negative
            || (expression instanceof FieldExpr.Literal literal && isSigned(literal.value()));
    if (isSigned) {
      return FieldOperator.SIGNED_PRECEDENCE - 1;
    }
    return expression instanceof FieldExpr.Binary binary ? binary.operator().precedence() : OPERAND;
  }

  static boolean isSigned(FieldValue value) {
    return value.isNumber() && value(value).startsWith("-");
  }

  /** Prints a value as a query literal, or in similar form if its type has no literal. */
  static String value(FieldValue value) {
    return switch (value) {
      case FieldValue.Nil nil -> "nil";
      case FieldValue.Text(String text) -> Literals.quoted(text);
      case FieldValue.Int(long number) -> number == Long.MIN_VALUE ? "minInt" : "" + number;
      case FieldValue.Real(double number) -> Double.toString(number);
      case FieldValue.Duration(long nanos) -> GoDuration.text(nanos);
      case FieldValue.Bool(boolean flag) -> Boolean.toString(flag);
      case FieldValue.Status(SpanStatus status) -> status.word();
      case FieldValue.Kind(SpanKind kind) -> kind.word();
      case FieldValue.Array(List<FieldValue> elements) ->
          elements.stream().map(FieldPrinter::value).collect(Collectors.joining(", ", "[", "]"));
      case FieldValue.Opaque(String text) -> text;
    };
  }

  private static String attribute(FieldExpr.Attribute attribute) {
    boolean isUnscoped = attribute.scope() == Scope.NONE;
    String parent = attribute.ofParent() ? "parent." : isUnscoped ? "." : "";
    String name = attribute.name();
    boolean isPlain =
        name.chars().allMatch(character -> Lexer.isPlain((char) character))
            && !(isUnscoped && hasAmbiguousPrefix(attribute));
    return parent
        + attribute.scope().prefix()
        + (isPlain ? name : "\"" + name.replace("\\", "\\\\").replace("\"", "\\\"") + "\"");
  }

  /** Whether an unquoted name would be parsed as a number or as having a scope. */
  private static boolean hasAmbiguousPrefix(FieldExpr.Attribute attribute) {
    return attribute.ofParent()
        ? Scope.of(attribute.name(), 0) != Scope.NONE
        : Character.isDigit(attribute.name().charAt(0));
  }
}
