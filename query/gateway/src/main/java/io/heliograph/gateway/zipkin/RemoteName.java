package io.heliograph.gateway.zipkin;

import static io.heliograph.api.v1.Comparison.COMPARISON_EQUAL;
import static io.heliograph.api.v1.Comparison.COMPARISON_MATCHES;

import io.heliograph.api.v1.Filter;
import io.heliograph.gateway.bridge.SpanFilters;
import io.heliograph.wire.zipkin.ZipkinKeys;
import io.heliograph.wire.zipkin.ZipkinKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The name of the service that a span talks to: reads it from a span, and searches spans by it.
 *
 * <p>The first key that a span has decides, even if its value is no name.
 */
final class RemoteName {

  private static final String KEY = ZipkinKeys.REMOTE_SERVICE;

  /** All keys, the best first. */
  static final List<String> KEYS =
      Stream.concat(Stream.of(ZipkinKeys.OWN + KEY, KEY), ZipkinKeys.CALLED_SERVICE.stream())
          .toList();

  private RemoteName() {}

  /** Takes the name, which is a tag as well if it was not meant to be one; empty if unknown. */
  static String take(SpanAttributes attributes, ZipkinKind kind) {
    boolean isKnown = KEYS.stream().limit(2).anyMatch(attributes.left()::containsKey);
    if (isKnown || !kind.isCaller()) {
      return attributes.takeText(KEY, name -> true);
    }
    return ZipkinKeys.CALLED_SERVICE.stream()
        .filter(attributes.left()::containsKey)
        .findFirst()
        .map(attributes::text)
        .orElse("");
  }

  /** Spans with this name, in upper or lower case. */
  static Filter is(String name) {
    return SpanFilters.anyOf(
        IntStream.range(0, KEYS.size())
            .mapToObj(rank ->
                SpanFilters.allOf(
                    List.of(
                        decidedBy(rank),
                        SpanFilters.attribute(
                            KEYS.get(rank), COMPARISON_MATCHES, SpanFilters.ignoringCase(name)))))
            .toList());
  }

  /** Spans that have no better key than the one of this rank. */
  static Filter decidedBy(int rank) {
    List<Filter> all = new ArrayList<>();
    KEYS.subList(0, rank).forEach(key -> all.add(SpanFilters.not(SpanFilters.exists(key))));
    if (ZipkinKeys.CALLED_SERVICE.contains(KEYS.get(rank))) {
      all.add(
          SpanFilters.anyOf(
              ZipkinKind.ALL.stream().filter(ZipkinKind::isCaller).map(RemoteName::kind).toList()));
    }
    return SpanFilters.allOf(all);
  }

  private static Filter kind(ZipkinKind kind) {
    return SpanFilters.field(
        "kind", COMPARISON_EQUAL, SpanFilters.text(kind.name().toLowerCase(Locale.ROOT)));
  }
}
