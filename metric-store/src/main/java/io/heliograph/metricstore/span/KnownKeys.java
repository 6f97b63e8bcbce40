package io.heliograph.metricstore.span;

import io.heliograph.base.encoding.ByteHash;
import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The cardinality limit of a tenant's span metrics: the first keys seen in a period get their own
 * series. Names that never repeat can therefore create only a bounded number of series. A reserve
 * for services with few keys keeps one service from using up the limit for all. Confined to one
 * thread.
 */
final class KnownKeys {

  /** Not secret: every server must admit the same keys. */
  private static final long SEED = 0x5eed;

  /** Up to this number of keys per period, every key is admitted. */
  private final int shared;

  /** Up to this number, keys are admitted for services below {@link #perService}. */
  private final int withReserve;

  private final int perService;

  private final TreeSet<Long> hashes = new TreeSet<>();

  /** The number of keys by the hash of their service. */
  private final TreeMap<Long, Integer> counts = new TreeMap<>();

  private KnownKeys(int shared, int withReserve, int perService) {
    this.shared = shared;
    this.withReserve = withReserve;
    this.perService = perService;
  }

  /** The limit that operations, versions and calls share. */
  static KnownKeys ofOperations() {
    return new KnownKeys(10_000, 20_000, 1_000);
  }

  /** The limit of instances, and separately of error patterns. */
  static KnownKeys ofFeatures() {
    return new KnownKeys(0, 4_000, 200);
  }

  boolean admits(StepKey key) {
    long hash = ByteHash.hash(key.bytes(), 0, key.length(), SEED);
    if (hashes.contains(hash)) {
      return true;
    }
    long service = key.serviceHash(SEED);
    if (hashes.size() >= limit(key, counts.getOrDefault(service, 0))) {
      return false;
    }
    hashes.add(hash);
    counts.merge(service, 1, Integer::sum);
    return true;
  }

  private int limit(StepKey key, int keysOfService) {
    if (key.isOverflow()) {
      // Another quarter is left for the services' overflow keys.
      return withReserve + withReserve / 4;
    }
    return keysOfService < perService ? withReserve : shared;
  }

  void clear() {
    hashes.clear();
    counts.clear();
  }

  void encode(ByteOutput out) {
    out.varint(hashes.size());
    hashes.forEach(out::u64);
    out.varint(counts.size());
    counts.forEach((service, count) -> {
      out.u64(service);
      out.varint(count);
    });
  }

  void decode(ByteInput in, int version) {
    for (int remaining = in.count(); remaining > 0; remaining--) {
      hashes.add(in.u64());
    }
    for (int remaining = version == 1 ? 0 : in.count(); remaining > 0; remaining--) {
      counts.put(in.u64(), in.size());
    }
  }
}
