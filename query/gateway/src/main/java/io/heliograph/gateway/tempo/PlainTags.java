package io.heliograph.gateway.tempo;

import io.heliograph.syntax.SourceRange;
import io.heliograph.traceql.syntax.FieldExpr;
import io.heliograph.traceql.syntax.FieldValue;
import io.heliograph.traceql.syntax.IntrinsicField;
import io.heliograph.traceql.syntax.Printer;
import io.heliograph.traceql.syntax.Scope;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Tempo's tags from before TraceQL: unscoped attribute keys and a few intrinsic fields. */
final class PlainTags {

  private static final Map<String, IntrinsicField> FIELDS =
      Map.of(
          "name", IntrinsicField.NAME,
          "status.code", IntrinsicField.STATUS,
          "root.name", IntrinsicField.ROOT_NAME,
          "root.service.name", IntrinsicField.ROOT_SERVICE);

  private static final Pattern NUMBER_OR_BOOLEAN =
      Pattern.compile("-?[0-9]+(?:\\.[0-9]+)?|true|false");
  private static final Pattern STATUS = Pattern.compile("unset|ok|error");
  private static final Pattern REGEX_METACHARACTER = Pattern.compile("[\\\\^$.|?*+()\\[\\]{}]");

  private PlainTags() {}

  static FieldExpr.Field field(String tag) {
    IntrinsicField field = FIELDS.get(tag);
    return field == null
        ? new FieldExpr.Attribute(Scope.NONE, tag, false, SourceRange.NONE)
        : new FieldExpr.Intrinsic(field, false, SourceRange.NONE);
  }

  /**
   * The TraceQL query for traces that have all tags, on any of their spans.
   *
   * @param tags the tags, each with a substring of the value to match
   */
  static String query(Map<String, String> tags) {
    return tags.isEmpty()
        ? "{}"
        : tags.entrySet().stream()
            .map(tag -> "{ " + condition(tag.getKey(), tag.getValue()) + " }")
            .collect(Collectors.joining(" && "));
  }

  private static String condition(String tag, String value) {
    FieldExpr.Field field = field(tag);
    String name = Printer.print(field);
    if (field instanceof FieldExpr.Intrinsic intrinsic
        && intrinsic.field() == IntrinsicField.STATUS) {
      return STATUS.matcher(value).matches() ? name + " = " + value : "false";
    }
    String part =
        "(?s:.*)(?i:" + REGEX_METACHARACTER.matcher(value).replaceAll("\\\\$0") + ")(?s:.*)";
    String contains = name + " =~ " + Printer.print(new FieldValue.Text(part));
    boolean isNumber =
        field instanceof FieldExpr.Attribute && NUMBER_OR_BOOLEAN.matcher(value).matches();
    return isNumber ? contains + " || " + name + " = " + value : contains;
  }
}
