package io.heliograph.storage;

import com.google.common.math.LongMath;
import io.heliograph.base.blocker.Blocker;
import io.heliograph.base.blocker.Remedy;
import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.base.encoding.CheckedFile;
import io.heliograph.base.file.StorageException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The data that size limits have removed before its retention ended, for the warnings of queries
 * and for the alert. A file keeps it across restarts. See docs/format/limits.md. Thread-safe.
 */
public final class SizeDrops {
  private static final Logger LOG = LoggerFactory.getLogger(SizeDrops.class);
  private static final CheckedFile FORMAT = new CheckedFile("HGSD", 1);

  /** A steady load drops a partition every few hours, and the alert must not flap in between. */
  private static final long ALERT_NANOS = Duration.ofDays(1).toNanos();

  /** The resolution of a drop's time, so that a repeated report does not cause a write. */
  private static final long MINUTE_NANOS = Duration.ofMinutes(1).toNanos();

  private record Key(String signal, String tenant) {}

  /** The newest event time that is missing, and the time and the setting of the last drop. */
  private record Drop(long horizonUnixNanos, long unixNanos, String setting) {

    Drop followedBy(Drop next) {
      Drop last = next.unixNanos >= unixNanos ? next : this;
      return new Drop(
          Math.max(horizonUnixNanos, next.horizonUnixNanos), last.unixNanos, last.setting);
    }
  }

  private final Map<Key, Drop> drops =
      new ConcurrentSkipListMap<>(Comparator.comparing(Key::signal).thenComparing(Key::tenant));
  private Map<Key, Drop> saved = Map.of();
  private @Nullable Path file;

  /** Reads the file, to which {@link #save} then writes. Call this before the stores open. */
  public synchronized void load(Path path) {
    file = path;
    try {
      saved = FORMAT.read(path, SizeDrops::decode).orElse(Map.of());
      saved.forEach((key, drop) -> drops.merge(key, drop, Drop::followedBy));
    } catch (StorageException e) {
      LOG.warn(
          "cannot read the ranges that size limits dropped; queries omit them: {}", e.toString());
    }
  }

  /**
   * Records a removal. The caller then calls {@link #save}, before it deletes any file.
   *
   * @param horizonUnixNanos the newest event time of the data; 0 for early thinning, which marks
   *     its ranges itself
   * @param setting the limit, as the alert names it
   */
  public void add(
      String signal, String tenant, long horizonUnixNanos, String setting, long nowUnixNanos) {
    Drop drop = new Drop(horizonUnixNanos, nowUnixNanos / MINUTE_NANOS * MINUTE_NANOS, setting);
    drops.merge(new Key(signal, tenant), drop, Drop::followedBy);
  }

  /** By signal, the event time up to which a tenant's data may be missing. Never blocks. */
  public Map<String, Long> horizons(String tenant) {
    Map<String, Long> horizons = new TreeMap<>();
    drops.forEach((key, drop) -> {
      if (key.tenant.equals(tenant) && drop.horizonUnixNanos != 0) {
        horizons.put(key.signal, drop.horizonUnixNanos);
      }
    });
    return horizons;
  }

  /**
   * Forgets the data that retention would have dropped by now.
   *
   * @param isExpired tests a tenant and the time from which the age of its data counts
   */
  public void expire(String signal, BiPredicate<String, Long> isExpired) {
    drops
        .entrySet()
        .removeIf(each ->
            each.getKey().signal.equals(signal)
                && isExpired.test(
                    each.getKey().tenant,
                    LongMath.saturatedAdd(each.getValue().unixNanos, MINUTE_NANOS)));
  }

  /** Names the limits that have dropped data in the last day, but no tenant. Never blocks. */
  public Optional<Blocker> problem(long nowUnixNanos) {
    String limits =
        drops.entrySet().stream()
            .filter(each -> nowUnixNanos - each.getValue().unixNanos < ALERT_NANOS)
            .map(each -> each.getKey().signal + " (" + each.getValue().setting + ")")
            .distinct()
            .collect(Collectors.joining(", "));
    return limits.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new Blocker(
                "in the last day, size limits have removed data before its retention ended: "
                    + limits,
                Remedy.MAKE_ROOM));
  }

  /** Writes the changes. On a full disk that fails, and the next call repeats it. */
  public synchronized void save() {
    Map<Key, Drop> current = Map.copyOf(drops);
    if (file == null || current.equals(saved)) {
      return;
    }
    try {
      FORMAT.write(file, encode(current));
      saved = current;
    } catch (StorageException e) {
      LOG.debug("cannot save the ranges that size limits dropped; retrying", e);
    }
  }

  private static ByteOutput encode(Map<Key, Drop> all) {
    ByteOutput out = new ByteOutput(256);
    out.varint(all.size());
    all.forEach((key, drop) -> {
      out.string(key.signal);
      out.string(key.tenant);
      out.u64(drop.horizonUnixNanos);
      out.u64(drop.unixNanos);
      out.string(drop.setting);
    });
    return out;
  }

  private static Map<Key, Drop> decode(ByteInput in) {
    Map<Key, Drop> all = new HashMap<>();
    for (int remaining = in.count(); remaining > 0; remaining--) {
      all.put(new Key(in.string(), in.string()), new Drop(in.u64(), in.u64(), in.string()));
    }
    return all;
  }
}
