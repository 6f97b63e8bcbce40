package io.heliograph.tracestore.rollup;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.google.common.hash.HashCode;
import com.google.common.hash.Hashing;
import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.process.ProcessBudget;
import io.heliograph.tracestore.red.RedKey;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Caches the keys of recently read rollup files. A rollup of 600 services has over 20,000 keys, and
 * decoding them would be most of the work of a query for one service. An entry is found by the hash
 * of its bytes, so a rewritten file cannot get stale keys. Thread-safe.
 */
final class DecodedKeys {
  /** Decoded keys take about this many times the memory of their encoding. */
  private static final int EXPANSION = 5;

  private record Decoded(List<RedKey> keys, int encodedBytes) {}

  private static final Cache<HashCode, Decoded> CACHE =
      CacheBuilder.newBuilder()
          .concurrencyLevel(1)
          .maximumWeight(ProcessBudget.OF_THIS_PROCESS.resultCacheBytes() / 2)
          .weigher((HashCode _, Decoded decoded) -> 256 + EXPANSION * decoded.encodedBytes)
          .softValues()
          .expireAfterAccess(Duration.ofMinutes(5))
          .build();

  private DecodedKeys() {}

  /** Reads a count and that many keys. */
  static List<RedKey> read(ByteInput in) {
    int remaining = in.remaining();
    HashCode hash = Hashing.murmur3_128().hashBytes(in.array(), in.skip(0), remaining);
    Decoded known = CACHE.getIfPresent(hash);
    if (known != null) {
      var _ = in.skip(known.encodedBytes);
      return known.keys;
    }
    List<RedKey> keys = new ArrayList<>();
    for (int left = in.count(); left > 0; left--) {
      keys.add(RedKey.decode(in));
    }
    Decoded decoded = new Decoded(List.copyOf(keys), remaining - in.remaining());
    CACHE.put(hash, decoded);
    return decoded.keys;
  }
}
