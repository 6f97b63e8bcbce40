package io.heliograph.storage;

import com.google.common.collect.Maps;
import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.base.encoding.CheckedFile;
import io.heliograph.base.file.StorageException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The limits that this server's stores enforce. A file keeps them, so that the next start can
 * distinguish a lowered limit from a store that has grown. See docs/format/limits.md. Thread-safe.
 */
public final class LimitsInForce {
  private static final Logger LOG = LoggerFactory.getLogger(LimitsInForce.class);
  private static final CheckedFile FORMAT = new CheckedFile("HGLM", 1);

  /**
   * The limits of one store.
   *
   * @param enforced differs from {@code configured} while a lowered limit is delayed
   * @param sinceUnixNanos the trusted time at which that delay began
   */
  public record Entry(Retention configured, Retention enforced, long sinceUnixNanos) {}

  private final Map<String, Entry> entries = new ConcurrentSkipListMap<>();
  private @Nullable Path file;

  /** Reads the file, and saves later changes to it. Call this before the stores open. */
  public synchronized void load(Path path) {
    file = path;
    try {
      FORMAT.read(path, LimitsInForce::decode).ifPresent(entries::putAll);
    } catch (StorageException e) {
      LOG.warn("cannot read the previous limits; continuing without them: {}", e.getMessage());
    }
  }

  /** Never blocks. */
  public Optional<Entry> of(String store) {
    return Optional.ofNullable(entries.get(store));
  }

  /** The configured limits, with the previous periods where a shorter one is not enforced yet. */
  public Retention withDelayedAges(String store, Retention configured) {
    Retention enforced = of(store).map(Entry::enforced).orElse(configured);
    Map<String, Duration> ages = new HashMap<>(configured.tenantAges());
    ages.putAll(enforced.tenantAges());
    ages.replaceAll(
        (tenant, _) -> Retention.extend(configured.ageOf(tenant), enforced.ageOf(tenant)));
    return new Retention(
        Retention.extend(configured.age(), enforced.age()),
        configured.sizeBytes(),
        ages,
        configured.tenantSizesBytes());
  }

  public synchronized void put(String store, Entry entry) {
    if (entry.equals(entries.put(store, entry)) || file == null) {
      return;
    }
    try {
      FORMAT.write(file, encode());
    } catch (StorageException e) {
      // Retention must go on, because it may be the only way to free a full disk.
      LOG.warn("cannot save the limits; the next start compares with older ones: {}", e.toString());
    }
  }

  private ByteOutput encode() {
    ByteOutput out = new ByteOutput(256);
    out.varint(entries.size());
    entries.forEach((store, entry) -> {
      out.string(store);
      encode(entry.configured, out);
      encode(entry.enforced, out);
      out.u64(entry.sinceUnixNanos);
    });
    return out;
  }

  private static void encode(Retention limits, ByteOutput out) {
    out.u64(limits.age().toNanos());
    out.u64(limits.sizeBytes());
    encode(Maps.transformValues(limits.tenantAges(), Duration::toNanos), out);
    encode(limits.tenantSizesBytes(), out);
  }

  private static void encode(Map<String, Long> byTenant, ByteOutput out) {
    out.varint(byTenant.size());
    new TreeMap<>(byTenant)
        .forEach((tenant, value) -> {
          out.string(tenant);
          out.u64(value);
        });
  }

  private static Map<String, Entry> decode(ByteInput in) {
    return decodeMap(in, () -> new Entry(decodeLimits(in), decodeLimits(in), in.u64()));
  }

  private static Retention decodeLimits(ByteInput in) {
    return new Retention(
        Duration.ofNanos(in.u64()),
        in.u64(),
        decodeMap(in, () -> Duration.ofNanos(in.u64())),
        decodeMap(in, in::u64));
  }

  private static <T> Map<String, T> decodeMap(ByteInput in, Supplier<T> value) {
    Map<String, T> values = new HashMap<>();
    for (int remaining = in.count(); remaining > 0; remaining--) {
      values.put(in.string(), value.get());
    }
    return values;
  }
}
