package io.heliograph.query.records;

import io.heliograph.base.tenant.TenantScope;
import io.heliograph.query.call.Call;
import io.heliograph.query.shard.ShardCall;
import io.heliograph.query.shard.ShardMethod;
import io.heliograph.query.shard.Shards;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/**
 * Decides whether a name is an attribute key of any shard, so that a query means the same on all of
 * them. Keys that exist are cached, and remain cached after their records are deleted. Absent keys
 * are looked up once per call, at the cost of a term lookup on each shard. Thread-safe.
 */
final class SeenKeys {

  /** Maximum number of cached keys. Further keys are looked up in every call. */
  private static final int KEYS_MAX = 10_000;

  private record ScopedKey(TenantScope scope, String key) {}

  /**
   * @param exists empty if an archived object that may have the key was unreadable
   */
  record Presence(Optional<Boolean> exists) {}

  private static final ShardCall<String, Presence> HAS_KEY =
      ShardCall.of(
              "logs.keys.seen",
              String.class,
              Presence.class,
              (shard, call, key) -> new Presence(shard.logs().hasKey(call.scope(), key)))
          .light();

  static final List<ShardMethod> SHARD_METHODS = List.of(HAS_KEY);

  private final Set<ScopedKey> seen = ConcurrentHashMap.newKeySet();

  /** Returns the test for one call. It gives a name the same result every time. */
  Predicate<String> of(Shards shards, Call call) {
    Map<String, Boolean> ofCall = new HashMap<>();
    return key -> ofCall.computeIfAbsent(key, _ -> has(shards, call, key));
  }

  private boolean has(Shards shards, Call call, String key) {
    ScopedKey scopedKey = new ScopedKey(call.scope(), key);
    if (seen.contains(scopedKey)) {
      return true;
    }
    List<Presence> parts = shards.all(call, HAS_KEY, key).values();
    if (parts.stream().anyMatch(part -> part.exists.orElse(false)) && seen.size() < KEYS_MAX) {
      seen.add(scopedKey);
    }
    // Assume the key exists: an archived object is read only if its summary has the key.
    return parts.stream().anyMatch(part -> part.exists.orElse(true));
  }
}
