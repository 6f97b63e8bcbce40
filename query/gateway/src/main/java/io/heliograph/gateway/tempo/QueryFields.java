package io.heliograph.gateway.tempo;

import java.util.HashMap;
import java.util.Map;

/**
 * Caches parsed fields by name for one response, because the same few occur in every span and
 * series. Confined to one thread.
 */
final class QueryFields {

  private final Map<String, QueryField> known = new HashMap<>();

  QueryField named(String text) {
    return known.computeIfAbsent(text, QueryField::of);
  }
}
