package io.heliograph.query.promql;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongConsumer;

/** Numbers the distinct values of a label, from 0 for the empty one. Confined to one thread. */
final class ValueIds {

  static final int EMPTY = 0;

  private static final int ENTRY_BYTES = 100;

  private final Map<String, Integer> ids = new HashMap<>(Map.of("", EMPTY));
  private final List<String> texts = new ArrayList<>(List.of(""));
  private final LongConsumer memory;

  /**
   * @param memory reserves a number of bytes
   */
  ValueIds(LongConsumer memory) {
    this.memory = memory;
  }

  int id(String text) {
    Integer known = ids.get(text);
    if (known != null) {
      return known;
    }
    memory.accept(ENTRY_BYTES + (long) text.length());
    ids.put(text, texts.size());
    texts.add(text);
    return texts.size() - 1;
  }

  String text(int id) {
    return texts.get(id);
  }
}
