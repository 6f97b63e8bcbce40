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
 * The remote service name of a span: reads it from a span, and builds filters on it.
 *
 * <p>The first key that a span has decides, even if its value is not a valid name.
 */
final class RemoteName {

  private static final String KEY = ZipkinKeys.REMOTE_SERVICE;

  /** All keys, in order of precedence. */
  static final List<String> KEYS =
      Stream.concat(Stream.of(ZipkinKeys.OWN + KEY, KEY), ZipkinKeys.CALLED_SERVICE.stream())
          .toList();

  private RemoteName() {}

  /** Extracts the name; empty if unknown. A fallback attribute also remains as a tag. */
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

  /** Matches spans with this remote service name, ignoring case. */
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

  /** Matches spans that have no key of higher precedence than this rank. */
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
