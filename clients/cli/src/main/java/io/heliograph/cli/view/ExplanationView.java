package io.heliograph.cli.view;

import io.heliograph.api.v1.AttributeDifference;
import io.heliograph.api.v1.AttributeLevel;
import io.heliograph.api.v1.ExplainResponse;
import io.heliograph.api.v1.ValueDifference;
import io.heliograph.cli.text.Completeness;
import io.heliograph.cli.text.Formats;
import io.heliograph.cli.text.Page;
import io.heliograph.cli.text.Table;

/** Prints the attributes that distinguish two sets, with each value's share in both sets. */
public final class ExplanationView {

  private ExplanationView() {}

  public static void print(ExplainResponse response, boolean isOfSpans, Page page) {
    page.line(
        Completeness.atLeast()
            + response.getSelectionCount()
            + " selected, "
            + Completeness.atLeast()
            + response.getBaselineCount()
            + " others"
            + (response.getSampledShare() < 1
                ? "; the sample is " + SpanTotals.percent(response.getSampledShare()) + " of all"
                : ""));
    if (response.getOperationsCount() > 0) {
      page.line(
          "compared operations: "
              + Formats.printable(String.join(", ", response.getOperationsList())));
    }
    if (response.getAttributesCount() == 0) {
      page.line(Completeness.nothing("no attribute distinguishes them"));
      return;
    }
    Table table = new Table(">DIFFERS", "~ATTRIBUTE", "~VALUE", ">SELECTED", ">OTHERS");
    for (AttributeDifference attribute : response.getAttributesList()) {
      String difference = SpanTotals.percent(attribute.getDifference());
      String name = name(attribute);
      for (ValueDifference value : attribute.getValuesList()) {
        table.row(
            difference,
            name,
            value(value),
            SpanTotals.percent(value.getSelectionCount(), response.getSelectionCount()),
            SpanTotals.percent(value.getBaselineCount(), response.getBaselineCount()));
        // Show these only in the attribute's first row.
        difference = "";
        name = "";
      }
    }
    page.table(table);
    if (isOfSpans) {
      page.line("shares count stored spans, without sampling weights");
    }
  }

  private static String name(AttributeDifference attribute) {
    return switch (attribute.getFieldCase()) {
      case INTRINSIC -> Formats.printable(attribute.getIntrinsic());
      case ATTRIBUTE -> prefix(attribute.getLevel()) + Formats.printable(attribute.getAttribute());
      case FIELD_NOT_SET -> "";
    };
  }

  /** Returns the TraceQL scope prefix. */
  static String prefix(AttributeLevel level) {
    return switch (level) {
      case ATTRIBUTE_LEVEL_RESOURCE -> "resource.";
      case ATTRIBUTE_LEVEL_SCOPE -> "instrumentation.";
      case ATTRIBUTE_LEVEL_EVENT -> "event.";
      case ATTRIBUTE_LEVEL_LINK -> "link.";
      case ATTRIBUTE_LEVEL_ITEM, ATTRIBUTE_LEVEL_UNSPECIFIED, UNRECOGNIZED -> "";
    };
  }

  private static String value(ValueDifference value) {
    return switch (value.getKindCase()) {
      case VALUE -> Formats.value(value.getValue());
      case RANGE ->
          Formats.number(value.getRange().getLower())
              + " to "
              + Formats.number(value.getRange().getUpper());
      case KIND_NOT_SET -> "";
    };
  }
}
