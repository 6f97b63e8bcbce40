package io.heliograph.promql.series;

import io.heliograph.promql.syntax.LabelMatcher;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * Tests whether a series' labels satisfy all matchers. Thread-safe.
 *
 * <p>Span metrics and notifications have a service's namespace in a label of its own, but rules,
 * SLOs and silences name a service with one string. So {@code service="shop/api"} also matches
 * {@code service="api", service_namespace="shop"}, and likewise for {@code client} and {@code
 * server}. So does {@code service=~"shop/.*"}, and a negative matcher selects the other series.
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
  private record Condition(String label, BiPredicate<String, String> test, String namespace) {}

  private final List<Condition> conditions;

  public SeriesMatcher(List<LabelMatcher> matchers) {
    this.conditions =
        matchers.stream()
            .map(matcher ->
                new Condition(
                    matcher.name(),
                    withNamespace(matcher, matcher.condition()),
                    namespaceLabel(matcher)))
            .toList();
  }

  /** The label of the namespace if the matcher's value may be a qualified name; else empty. */
  public static String namespaceLabel(LabelMatcher matcher) {
    return matcher.value().contains("/") ? NAMESPACES.getOrDefault(matcher.name(), "") : "";
  }

  /**
   * Extends a matcher's test of a value to a namespace and a value. Only a literal such as {@code
   * /api} stands for an empty namespace, or {@code service=~"/.+"} would match every series.
   */
  public static BiPredicate<String, String> withNamespace(
      LabelMatcher matcher, Predicate<String> test) {
    if (namespaceLabel(matcher).isEmpty()) {
      return (_, value) -> test.test(value);
    }
    LabelMatcher.Kind kind = matcher.kind();
    boolean isPositive = kind == LabelMatcher.Kind.EQUAL || kind == LabelMatcher.Kind.REGEX;
    boolean isLiteral =
        kind == LabelMatcher.Kind.EQUAL
            || kind == LabelMatcher.Kind.NOT_EQUAL
            || new LabelMatcher("", LabelMatcher.Kind.REGEX, matcher.value()).texts().isPresent();
    Predicate<String> names = isPositive ? test : test.negate();
    return (namespace, value) -> {
      boolean hasQualifiedName = !value.isEmpty() && (isLiteral || !namespace.isEmpty());
      return isPositive
          == (names.test(value) || (hasQualifiedName && names.test(namespace + "/" + value)));
    };
  }

  public boolean matches(Labels labels) {
    return matches(labels::get);
  }

  /**
   * @param valueOf returns the value of a label; empty if there is none
   */
  public boolean matches(UnaryOperator<String> valueOf) {
    for (Condition condition : conditions) {
      String namespace = condition.namespace.isEmpty() ? "" : valueOf.apply(condition.namespace);
      if (!condition.test.test(namespace, valueOf.apply(condition.label))) {
        return false;
      }
    }
    return true;
  }
}
