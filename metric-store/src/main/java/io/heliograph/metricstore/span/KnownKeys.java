package io.heliograph.metricstore.span;

import io.heliograph.storage.encoding.ByteInput;
import io.heliograph.storage.encoding.ByteOutput;
import io.heliograph.storage.page.ByteHash;
import java.util.TreeSet;

/**
 * The cardinality limit of a tenant's span metrics: the first keys seen in a period get their own
 * series. Names that never repeat can therefore create only a bounded number of series. Confined to
 * one thread.
 */
final class KnownKeys {

  /** The maximum number of keys per period. */
  static final int MAX = 10_000;

  /** Not secret: every server must admit the same keys. */
  private static final long SEED = 0x5eed;

  private final TreeSet<Long> hashes = new TreeSet<>();

  boolean admits(StepKey key) {
    long hash = ByteHash.hash(key.bytes(), 0, key.length(), SEED);
    if (hashes.size() < MAX) {
      hashes.add(hash);
      return true;
    }
    return hashes.contains(hash);
  }

  void clear() {
    hashes.clear();
  }

  void encode(ByteOutput out) {
    out.varint(hashes.size());
    hashes.forEach(out::u64);
  }

  void decode(ByteInput in) {
    for (int left = in.count(); left > 0; left--) {
      hashes.add(in.u64());
    }
  }
}
