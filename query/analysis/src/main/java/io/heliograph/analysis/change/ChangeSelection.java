package io.heliograph.analysis.change;

import static java.util.Objects.requireNonNull;

import io.heliograph.api.v1.Comparison;
import io.heliograph.api.v1.Condition;
import io.heliograph.api.v1.GetChangesRequest;
import io.heliograph.query.filter.FilterTranslator;
import io.heliograph.query.filter.FilteredItem;
import io.heliograph.storage.filter.Field;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.filter.Value;
import io.heliograph.tracestore.catalogue.SpanChoice;
import io.heliograph.wire.trace.EnvironmentKeys;
import io.opentelemetry.proto.common.v1.KeyValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The services, operation and resources whose changes are requested. An operation filters spans;
 * for log records and series it selects the services that have it. Immutable.
 *
 * @param environment the deployment environment; empty for all
 * @param services empty for all
 * @param operation the span name; empty for any
 * @param resource a filter on resource attributes
 */
public record ChangeSelection(
    Optional<String> environment,
    Optional<Set<String>> services,
    Optional<String> operation,
    Filter resource) {

  public static ChangeSelection of(GetChangesRequest request) {
    List<Filter> conditions = new ArrayList<>();
    for (KeyValue attribute : request.getResourceList()) {
      Condition condition =
          Condition.newBuilder()
              .setAttribute(attribute.getKey())
              .setLevel(io.heliograph.api.v1.AttributeLevel.ATTRIBUTE_LEVEL_RESOURCE)
              .setComparison(Comparison.COMPARISON_EQUAL)
              .setValue(attribute.getValue())
              .build();
      conditions.add(
          FilterTranslator.translate(
              condition, FilteredItem.SPAN, "resource[" + conditions.size() + "]"));
    }
    return new ChangeSelection(
        nonEmpty(request.getEnvironment()),
        nonEmpty(request.getService()).map(Set::of),
        nonEmpty(request.getOperation()),
        conditions.isEmpty() ? Filter.ALL : new Filter.And(conditions));
  }

  private static Optional<String> nonEmpty(String text) {
    return Optional.of(text).filter(value -> !value.isEmpty());
  }

  /** Whether the request names an operation but no service. */
  boolean isOfUnknownServices() {
    return operation.isPresent() && services.isEmpty();
  }

  ChangeSelection ofServices(Set<String> known) {
    return new ChangeSelection(environment, Optional.of(known), operation, resource);
  }

  /** Selects the spans whose sums are requested. */
  SpanChoice spans() {
    return new SpanChoice(
        environment, services.map(names -> names.iterator().next()), operation, resource);
  }

  /** The same spans, as a filter. */
  public Filter ofSpans() {
    List<Filter> parts = new ArrayList<>(List.of(ofResources()));
    operation.ifPresent(name -> parts.add(Filter.equal(Field.intrinsic("name"), Value.of(name))));
    return new Filter.And(parts);
  }

  /** The filter for log records and series. */
  public Filter ofResources() {
    List<Filter> parts = new ArrayList<>();
    services.ifPresent(names -> parts.add(Filter.ofServices(names)));
    environment.ifPresent(name -> parts.add(inEnvironment(name)));
    parts.add(resource);
    return parts.size() == 1 ? resource : new Filter.And(parts);
  }

  /** A former key counts only without the keys before it. */
  private static Filter inEnvironment(String name) {
    Filter filter = null;
    for (String key : EnvironmentKeys.ALL.reversed()) {
      Field field = Field.attribute(io.heliograph.storage.attribute.Level.RESOURCE, key);
      Filter isEqual = Filter.equal(field, Value.of(name));
      filter =
          filter == null
              ? isEqual
              : Filter.or(isEqual, Filter.and(filter, new Filter.Not(new Filter.Exists(field))));
    }
    return requireNonNull(filter);
  }
}
