package io.heliograph.tracestore.live;

import io.heliograph.storage.page.BytesDictionary;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Deduplicates the resources or scopes of live spans. Confined to its lane. */
final class OriginDictionary {

  private final BytesDictionary distinct = new BytesDictionary();
  private final List<byte[]> entries = new ArrayList<>();

  /** The last origin looked up. Cached with its entry, as consecutive spans often share one. */
  private byte @Nullable [] lastOrigin;

  private byte[] lastEntry = new byte[0];

  /** Returns the entry equal to {@code origin}. Neither array may be modified. */
  @SuppressWarnings("ReferenceEquality") // Only the identical array skips the lookup.
  byte[] entry(byte[] origin) {
    if (origin != lastOrigin) {
      int number = distinct.add(origin, 0, origin.length);
      if (number == entries.size()) {
        entries.add(origin);
      }
      lastOrigin = origin;
      lastEntry = entries.get(number);
    }
    return lastEntry;
  }

  /** Memory used by the entries, in bytes. */
  long sizeBytes() {
    return 2L * distinct.sizeBytes();
  }

  void clear() {
    distinct.clear();
    entries.clear();
    lastOrigin = null;
  }
}
