package io.heliograph.gateway.bridge;

import io.heliograph.api.v1.AttributeLevel;
import io.heliograph.api.v1.Comparison;
import io.heliograph.api.v1.Condition;
import io.heliograph.api.v1.Filter;
import io.heliograph.api.v1.FilterList;
import io.opentelemetry.proto.common.v1.AnyValue;
import java.util.List;
import java.util.regex.Pattern;

/** Builders for the API's filters. */
public final class SpanFilters {

  private SpanFilters() {}

  public static Filter allOf(List<Filter> parts) {
    return Filter.newBuilder().setAllOf(FilterList.newBuilder().addAllFilters(parts)).build();
  }

  public static Filter anyOf(List<Filter> parts) {
    return Filter.newBuilder().setAnyOf(FilterList.newBuilder().addAllFilters(parts)).build();
  }

  public static Filter not(Filter part) {
    return Filter.newBuilder().setNot(part).build();
  }

  /** The span itself has the attribute. */
  public static Filter exists(String attribute) {
    return existing(attribute, AttributeLevel.ATTRIBUTE_LEVEL_ITEM);
  }

  /** The span, its resource or one of its events has the attribute. */
  public static Filter existsAnywhere(String attribute) {
    return existing(attribute, AttributeLevel.ATTRIBUTE_LEVEL_UNSPECIFIED);
  }

  private static Filter existing(String attribute, AttributeLevel level) {
    return condition(
        Condition.newBuilder()
            .setAttribute(attribute)
            .setLevel(level)
            .setComparison(Comparison.COMPARISON_EXISTS));
  }

  /** Compares an attribute of the span itself. */
  public static Filter attribute(String key, Comparison comparison, AnyValue value) {
    return attribute(key, AttributeLevel.ATTRIBUTE_LEVEL_ITEM, comparison, value);
  }

  /** Compares an attribute of the span, its resource, its scope, or one of its events or links. */
  public static Filter anywhere(String key, Comparison comparison, AnyValue value) {
    return attribute(key, AttributeLevel.ATTRIBUTE_LEVEL_UNSPECIFIED, comparison, value);
  }

  /** Compares an attribute at one level. */
  public static Filter attribute(
      String key, AttributeLevel level, Comparison comparison, AnyValue value) {
    return condition(
        Condition.newBuilder()
            .setAttribute(key)
            .setLevel(level)
            .setComparison(comparison)
            .setValue(value));
  }

  /** Compares an intrinsic field. */
  public static Filter field(String intrinsic, Comparison comparison, AnyValue value) {
    return condition(
        Condition.newBuilder().setIntrinsic(intrinsic).setComparison(comparison).setValue(value));
  }

  private static Filter condition(Condition.Builder condition) {
    return Filter.newBuilder().setCondition(condition).build();
  }

  public static AnyValue text(String text) {
    return AnyValue.newBuilder().setStringValue(text).build();
  }

  public static AnyValue number(long number) {
    return AnyValue.newBuilder().setIntValue(number).build();
  }

  /** A pattern that matches a string ignoring case, because Zipkin lowercases all names. */
  public static AnyValue ignoringCase(String text) {
    return text("(?i)" + Pattern.quote(text));
  }
}
