package io.heliograph.promql.syntax;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.google.common.primitives.Ints;
import io.heliograph.regex.Regex;

/**
 * An LRU cache of the regular expressions of matchers. The parser, the index and the reader each
 * need a matcher's expression, and dashboards repeat it. Thread-safe.
 */
final class CompiledRegexes {

  private static final long SIZE_BYTES_MAX = 2 << 20;

  /** The syntax tree and the literals, which {@link Regex#sizeBytes} does not count. */
  private static final int BYTES_PER_CHARACTER = 128;

  private static final Cache<String, Regex> CACHE =
      CacheBuilder.newBuilder()
          .concurrencyLevel(1)
          .maximumWeight(SIZE_BYTES_MAX)
          .weigher((String pattern, Regex regex) ->
              Ints.saturatedCast(regex.sizeBytes() + BYTES_PER_CHARACTER * (8L + pattern.length())))
          .build();

  private CompiledRegexes() {}

  /** As {@link Regex#compile}. */
  static Regex of(String pattern) {
    Regex regex = CACHE.getIfPresent(pattern);
    if (regex == null) {
      regex = Regex.compile(pattern);
      CACHE.put(pattern, regex);
    }
    return regex;
  }
}
