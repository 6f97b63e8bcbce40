package io.heliograph.metricstore.span;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import java.util.HashSet;
import java.util.Set;
import java.util.TreeMap;

/** The hashes of some keys, and their number for each service. Confined to one thread. */
final class KeyHashes {

  private final Set<Long> hashes = new HashSet<>();

  /** The number of keys by the hash of their service. */
  private final TreeMap<Long, Integer> counts = new TreeMap<>();

  boolean contains(long key) {
    return hashes.contains(key);
  }

  void add(long key, long service) {
    if (hashes.add(key)) {
      counts.merge(service, 1, Integer::sum);
    }
  }

  int size() {
    return hashes.size();
  }

  int sizeOf(long service) {
    return counts.getOrDefault(service, 0);
  }

  /** The size of the service with the most keys. */
  int largestSize() {
    return counts.values().stream().mapToInt(count -> count).max().orElse(0);
  }

  void encode(ByteOutput out) {
    out.varint(hashes.size());
    hashes.stream().mapToLong(Long::longValue).sorted().forEachOrdered(out::u64);
    out.varint(counts.size());
    counts.forEach((service, count) -> {
      out.u64(service);
      out.varint(count);
    });
  }

  void decode(ByteInput in) {
    for (int remaining = in.count(); remaining > 0; remaining--) {
      hashes.add(in.u64());
    }
    for (int remaining = in.count(); remaining > 0; remaining--) {
      counts.put(in.u64(), in.size());
    }
  }
}
