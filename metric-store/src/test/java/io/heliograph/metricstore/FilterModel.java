package io.heliograph.metricstore;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.heliograph.storage.attribute.Level;
import io.heliograph.storage.filter.Field;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.filter.Value;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.metrics.v1.AggregationTemporality;
import io.opentelemetry.proto.metrics.v1.Metric;
import io.opentelemetry.proto.metrics.v1.ResourceMetrics;
import io.opentelemetry.proto.metrics.v1.ScopeMetrics;
import io.opentelemetry.proto.resource.v1.Resource;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.OptionalInt;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** Reference implementation of filters for one series, without an index. */
final class FilterModel {

  private final ResourceMetrics resource;
  private final ScopeMetrics scope;
  private final Metric metric;
  private final List<KeyValue> attributes;

  private FilterModel(PointModel.Key series) {
    try {
      resource = ResourceMetrics.parseFrom(series.resource());
      scope = ScopeMetrics.parseFrom(series.scope());
      metric = Metric.parseFrom(series.metric());
      attributes = Resource.parseFrom(series.attributes()).getAttributesList();
    } catch (InvalidProtocolBufferException e) {
      throw new AssertionError(e);
    }
  }

  static boolean matches(Filter filter, PointModel.Key series) {
    return new FilterModel(series).matches(filter);
  }

  private boolean matches(Filter filter) {
    return switch (filter) {
      case Filter.All ignored -> true;
      case Filter.None ignored -> false;
      case Filter.And and -> and.parts().stream().allMatch(this::matches);
      case Filter.Or or -> or.parts().stream().anyMatch(this::matches);
      case Filter.Not not -> !matches(not.part());
      case Filter.Compare compare ->
          any(compare.field(), value -> compares(value, compare.comparison(), compare.value()));
      case Filter.In in ->
          any(
              in.field(),
              value ->
                  in.values().stream()
                      .anyMatch(wanted -> compares(value, Filter.Comparison.EQUAL, wanted)));
      case Filter.Exists exists -> any(exists.field(), value -> true);
      case Filter.Regex regex ->
          any(
              regex.field(),
              value ->
                  value.hasStringValue()
                      && Pattern.compile(regex.pattern(), Pattern.DOTALL)
                          .matcher(value.getStringValue())
                          .matches());
      case Filter.Substring substring ->
          any(
              substring.field(),
              value ->
                  value.hasStringValue()
                      && folded(value.getStringValue(), substring.ignoreCase())
                          .contains(folded(substring.text(), substring.ignoreCase())));
      case Filter.Word ignored -> false;
      case Filter.Phrase ignored -> false;
      case Filter.WordPrefix ignored -> false;
    };
  }

  private static String folded(String text, boolean ignoreCase) {
    return ignoreCase ? text.toLowerCase(Locale.ROOT) : text;
  }

  private boolean any(Field field, Predicate<AnyValue> test) {
    return values(field).stream().anyMatch(test);
  }

  private List<AnyValue> values(Field field) {
    return switch (field) {
      case Field.Attribute attribute -> {
        List<AnyValue> values = new ArrayList<>();
        for (Level level : attribute.levels()) {
          for (KeyValue keyValue : attributes(level)) {
            if (keyValue.getKey().equals(attribute.name())) {
              values.add(keyValue.getValue());
            }
          }
        }
        yield values;
      }
      case Field.Intrinsic(String name) when name.equals("service") ->
          values(Field.attribute(Level.RESOURCE, "service.name"));
      case Field.Intrinsic(String name) -> List.of(intrinsic(name));
    };
  }

  private List<KeyValue> attributes(Level level) {
    return switch (level) {
      case RESOURCE -> resource.getResource().getAttributesList();
      case SCOPE -> scope.getScope().getAttributesList();
      case ITEM -> attributes;
      case EVENT, LINK -> List.of();
    };
  }

  private AnyValue intrinsic(String name) {
    return switch (name) {
      case "name" -> text(metric.getName());
      case "unit" -> text(metric.getUnit());
      case "description" -> text(metric.getDescription());
      case "type" -> text(metric.getDataCase().name().toLowerCase(Locale.ROOT));
      case "temporality" ->
          text(
              switch (temporality()) {
                case AGGREGATION_TEMPORALITY_DELTA -> "delta";
                case AGGREGATION_TEMPORALITY_CUMULATIVE -> "cumulative";
                default -> "unspecified";
              });
      case "monotonic" ->
          AnyValue.newBuilder().setBoolValue(metric.getSum().getIsMonotonic()).build();
      case "scope_name" -> text(scope.getScope().getName());
      case "scope_version" -> text(scope.getScope().getVersion());
      default -> throw new IllegalArgumentException("field: " + name);
    };
  }

  private AggregationTemporality temporality() {
    return switch (metric.getDataCase()) {
      case SUM -> metric.getSum().getAggregationTemporality();
      case HISTOGRAM -> metric.getHistogram().getAggregationTemporality();
      case EXPONENTIAL_HISTOGRAM -> metric.getExponentialHistogram().getAggregationTemporality();
      default -> AggregationTemporality.AGGREGATION_TEMPORALITY_UNSPECIFIED;
    };
  }

  private static AnyValue text(String value) {
    return AnyValue.newBuilder().setStringValue(value).build();
  }

  private static boolean compares(AnyValue value, Filter.Comparison comparison, Value constant) {
    if (constant instanceof Value.Bool(boolean wanted)) {
      return value.hasBoolValue()
          && switch (comparison) {
            case EQUAL -> value.getBoolValue() == wanted;
            case NOT_EQUAL -> value.getBoolValue() != wanted;
            default -> false;
          };
    }
    if (hasNaN(value, constant)) {
      return comparison == Filter.Comparison.NOT_EQUAL;
    }
    OptionalInt order = order(value, constant);
    return order.isPresent()
        && switch (comparison) {
          case EQUAL -> order.getAsInt() == 0;
          case NOT_EQUAL -> order.getAsInt() != 0;
          case LESS -> order.getAsInt() < 0;
          case LESS_OR_EQUAL -> order.getAsInt() <= 0;
          case GREATER -> order.getAsInt() > 0;
          case GREATER_OR_EQUAL -> order.getAsInt() >= 0;
        };
  }

  /** Whether both are numbers and one is NaN. */
  private static boolean hasNaN(AnyValue value, Value constant) {
    return switch (constant) {
      case Value.Int ignored -> Double.isNaN(value.getDoubleValue());
      case Value.Real(double number) ->
          Double.isNaN(value.getDoubleValue())
              || (Double.isNaN(number) && (value.hasIntValue() || value.hasDoubleValue()));
      default -> false;
    };
  }

  /** Empty for values that can't be compared. */
  private static OptionalInt order(AnyValue value, Value constant) {
    return switch (constant) {
      case Value.Text text when value.hasStringValue() ->
          order(value.getStringValueBytes(), ByteString.copyFrom(text.utf8().toArray()));
      case Value.Binary binary when value.hasBytesValue() ->
          order(value.getBytesValue(), ByteString.copyFrom(binary.bytes().toArray()));
      case Value.Int(long number) -> order(value, BigDecimal.valueOf(number));
      case Value.Real(double number) when value.hasIntValue() || value.hasDoubleValue() ->
          order(value, new BigDecimal(number));
      default -> OptionalInt.empty();
    };
  }

  private static OptionalInt order(ByteString a, ByteString b) {
    return OptionalInt.of(ByteString.unsignedLexicographicalComparator().compare(a, b));
  }

  private static OptionalInt order(AnyValue value, BigDecimal number) {
    if (value.hasIntValue()) {
      return OptionalInt.of(BigDecimal.valueOf(value.getIntValue()).compareTo(number));
    }
    return value.hasDoubleValue()
        ? OptionalInt.of(new BigDecimal(value.getDoubleValue()).compareTo(number))
        : OptionalInt.empty();
  }
}
