package io.heliograph.query.promql;

import io.heliograph.metricstore.index.ByteKeys;
import io.heliograph.wire.Slice;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** Decodes each distinct UTF-8 string once, and keeps a value for it. Confined to one thread. */
final class DecodedStrings<T> {

  private static final int ENTRY_BYTES = 48;

  private final Function<String, T> decoder;
  private final Runnable onGrowth;
  private final ByteKeys keys = new ByteKeys();
  private final List<T> values = new ArrayList<>();

  /**
   * @param onGrowth reserves memory. One list of attributes can have 65,536 new strings
   */
  DecodedStrings(Function<String, T> decoder, Runnable onGrowth) {
    this.decoder = decoder;
    this.onGrowth = onGrowth;
  }

  T of(Slice utf8) {
    int hash = ByteKeys.hash(utf8.array(), utf8.offset(), utf8.length());
    int number = keys.find(hash, utf8.array(), utf8.offset(), utf8.length());
    if (number >= 0) {
      return values.get(number);
    }
    keys.add(hash, utf8.array(), utf8.offset(), utf8.length(), 0);
    values.add(decoder.apply(utf8.utf8()));
    onGrowth.run();
    return values.getLast();
  }

  /** The approximate memory of the bytes and of the strings. */
  long sizeBytes() {
    return 2 * keys.sizeBytes() + (long) ENTRY_BYTES * values.size();
  }
}
