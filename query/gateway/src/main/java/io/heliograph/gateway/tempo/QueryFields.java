package io.heliograph.gateway.tempo;

import java.util.HashMap;
import java.util.Map;

/**
 * The fields of one answer by the names that the API has for them: the same few come with every
 * span and every series. Confined to one thread.
 */
final class QueryFields {

  private final Map<String, QueryField> known = new HashMap<>();

  QueryField named(String text) {
    return known.computeIfAbsent(text, QueryField::of);
  }
}
