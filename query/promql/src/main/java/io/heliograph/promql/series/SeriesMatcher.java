package io.heliograph.promql.series;

import io.heliograph.promql.syntax.LabelMatcher;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * Tests whether a series' labels satisfy all matchers. Thread-safe.
 *
 * <p>Span metrics and notifications have a service's namespace in a label of its own, but rules,
 * SLOs and silences name a service with one string. So {@code service="shop/api"} also matches
 * {@code service="api", service_namespace="shop"}, and likewise for {@code client} and {@code
 * server}.
 */
public final class SeriesMatcher {

  private static final Map<String, String> NAMESPACES =
      Map.of(
          "service",
          "service_namespace",
          "client",
          "client_service_namespace",
          "server",
          "server_service_namespace");

  /**
   * @param namespace the label of the namespace if the value may be a qualified name; else empty
   */
  private record Condition(String label, Predicate<String> value, String namespace) {}

  private final List<Condition> conditions;

  public SeriesMatcher(List<LabelMatcher> matchers) {
    this.conditions =
        matchers.stream()
            .map(matcher ->
                new Condition(matcher.name(), matcher.condition(), namespaceLabel(matcher)))
            .toList();
  }

  /** The label of the namespace if the matcher's value may be a qualified name; else empty. */
  public static String namespaceLabel(LabelMatcher matcher) {
    return matcher.kind() == LabelMatcher.Kind.EQUAL && matcher.value().contains("/")
        ? NAMESPACES.getOrDefault(matcher.name(), "")
        : "";
  }

  public boolean matches(Labels labels) {
    return matches(labels::get);
  }

  /**
   * @param valueOf returns the value of a label; empty if there is none
   */
  public boolean matches(UnaryOperator<String> valueOf) {
    for (Condition condition : conditions) {
      String value = valueOf.apply(condition.label);
      if (!condition.value.test(value)
          && (condition.namespace.isEmpty()
              || !condition.value.test(valueOf.apply(condition.namespace) + "/" + value))) {
        return false;
      }
    }
    return true;
  }
}
