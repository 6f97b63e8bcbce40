package io.heliograph.logql.syntax;

import io.heliograph.logql.syntax.Stage.Extraction;
import io.heliograph.promql.syntax.LabelMatcher;
import io.heliograph.syntax.Literals;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Prints pipeline stages. */
final class StagePrinter {

  private StagePrinter() {}

  static String print(Stage stage) {
    return switch (stage) {
      case Stage.LineFilter filter ->
          filter.match().text() + " " + listed(filter.operands(), StagePrinter::operand, " or ");
      case Stage.LabelFilter filter -> "| " + condition(filter.condition(), false);
      case Stage.Json json -> "| json" + extractions(json.extractions());
      case Stage.Logfmt logfmt ->
          "| logfmt"
              + (logfmt.isStrict() ? " --strict" : "")
              + (logfmt.keepsEmpty() ? " --keep-empty" : "")
              + extractions(logfmt.extractions());
      case Stage.Pattern pattern -> "| pattern " + Literals.quoted(pattern.pattern());
      case Stage.Regexp regexp -> "| regexp " + Literals.quoted(regexp.expression());
      case Stage.Unpack unpack -> "| unpack";
      case Stage.Decolorize decolorize -> "| decolorize";
      case Stage.LineFormat format -> "| line_format " + Literals.quoted(format.template());
      case Stage.LabelFormat format ->
          "| label_format " + listed(format.formats(), StagePrinter::format, ", ");
      case Stage.Keep keep -> "| keep " + listed(keep.choices(), StagePrinter::choice, ", ");
      case Stage.Drop drop -> "| drop " + listed(drop.choices(), StagePrinter::choice, ", ");
      case Stage.Distinct distinct -> "| distinct " + String.join(", ", distinct.labels());
      case Stage.Unwrap unwrap ->
          switch (unwrap.unit()) {
            case ONE -> "| unwrap " + unwrap.label();
            case NANOSECOND -> "| unwrap duration(" + unwrap.label() + ")";
            case BYTE -> "| unwrap bytes(" + unwrap.label() + ")";
          };
    };
  }

  private static <T> String listed(List<T> items, Function<T, String> print, String separator) {
    return items.stream().map(print).collect(Collectors.joining(separator));
  }

  private static String operand(Stage.Operand operand) {
    String text = Literals.quoted(operand.text());
    return operand.isAddress() ? "ip(" + text + ")" : text;
  }

  private static String extractions(List<Extraction> extractions) {
    return extractions.isEmpty() ? "" : " " + listed(extractions, StagePrinter::extraction, ", ");
  }

  private static String extraction(Extraction extraction) {
    return extraction.label().equals(extraction.expression())
        ? extraction.label()
        : extraction.label() + "=" + Literals.quoted(extraction.expression());
  }

  private static String format(Stage.Format format) {
    String source = format.isRenamed() ? format.source() : Literals.quoted(format.source());
    return format.label() + "=" + source;
  }

  private static String choice(Stage.Choice choice) {
    return choice.condition().map(LabelMatcher::text).orElse(choice.label());
  }

  /**
   * @param isNested whether the condition is nested, so that a compound one needs parentheses
   */
  private static String condition(LabelCondition condition, boolean isNested) {
    return switch (condition) {
      case LabelCondition.All(List<LabelCondition> parts) -> combined(parts, " and ", isNested);
      case LabelCondition.Any(List<LabelCondition> parts) -> combined(parts, " or ", isNested);
      case LabelCondition.Text text -> text.matcher().text();
      case LabelCondition.Quantity quantity ->
          quantity.label() + " " + quantity.comparison().text() + " " + quantity.written();
      case LabelCondition.Address address ->
          address.label()
              + (address.isNegative() ? " != " : " = ")
              + "ip("
              + Literals.quoted(address.addresses())
              + ")";
    };
  }

  private static String combined(List<LabelCondition> parts, String separator, boolean isNested) {
    String text = listed(parts, part -> condition(part, true), separator);
    return isNested ? "(" + text + ")" : text;
  }
}
