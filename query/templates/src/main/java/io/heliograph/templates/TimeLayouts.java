package io.heliograph.templates;

import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;

/** Caches a template's time layouts, which rarely vary between expansions. Thread-safe. */
final class TimeLayouts {

  private static final int SIZE_MAX = 100;

  private final ConcurrentMap<String, TimeLayout> layouts = new ConcurrentHashMap<>();

  TimeLayout layout(String text) {
    TimeLayout layout = layouts.get(text);
    if (layout == null) {
      layout = TimeLayout.of(text);
      if (layouts.size() < SIZE_MAX) {
        layouts.put(text, layout);
      }
    }
    return layout;
  }
}
