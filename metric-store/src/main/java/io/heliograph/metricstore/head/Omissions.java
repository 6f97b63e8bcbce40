package io.heliograph.metricstore.head;

import static java.util.Comparator.comparing;

import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.Multimaps;
import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.storage.page.Bytes;
import java.util.Collection;
import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The acknowledged items that metrics lack, by tenant. They depend only on the log, and are
 * committed with the log position. Thread-safe.
 */
public final class Omissions {

  /** The reason of spans that arrived too late for the span metrics. */
  public static final String LATE_SPAN = "late_span";

  /** The reason of samples of Prometheus replicas that a receiver held and could not store. */
  public static final String HELD_SAMPLE = "held_sample";

  /** It has no times or counts, like the warnings of {@link LimitEffect}. */
  public static final String HELD_SAMPLES_WARNING =
      "held samples of Prometheus replicas were dropped, so series may have gaps";

  /** Limits the number and length of a tenant's tracked names, because exporters control them. */
  private static final int NAMES_MAX = 1_000;

  private static final int NAME_LENGTH_MAX = 255;

  /**
   * @param name the service of spans, or the metric of points; empty for all untracked names
   */
  public record Key(String reason, String name) {}

  /** A number of items, and the range of their times. */
  public record Items(long count, long firstUnixNanos, long lastUnixNanos) {

    private Items plus(Items other) {
      return new Items(
          count + other.count,
          Math.min(firstUnixNanos, other.firstUnixNanos),
          Math.max(lastUnixNanos, other.lastUnixNanos));
    }
  }

  private final Map<String, SortedMap<Key, Items>> tenants = new TreeMap<>();

  public synchronized void add(String tenant, String reason, String name, Items items) {
    Map<Key, Items> omitted = mutable(tenant);
    Key key = new Key(reason, name);
    boolean isNamed =
        name.length() <= NAME_LENGTH_MAX
            && (omitted.containsKey(key) || omitted.size() < NAMES_MAX);
    omitted.merge(isNamed ? key : new Key(reason, ""), items, Items::plus);
  }

  private Map<Key, Items> mutable(String tenant) {
    return tenants.computeIfAbsent(
        tenant, _ -> new TreeMap<>(comparing(Key::reason).thenComparing(Key::name)));
  }

  /** A tenant's entries, sorted by reason and name. */
  public synchronized Map<Key, Items> of(String tenant) {
    return ImmutableSortedMap.copyOfSorted(
        tenants.getOrDefault(tenant, Collections.emptySortedMap()));
  }

  /** Whether held samples in {@code [startUnixNanos, endUnixNanos)} may have been dropped. */
  public synchronized boolean lacksHeldSamples(
      String tenant, long startUnixNanos, long endUnixNanos) {
    Map<Key, Items> omitted = tenants.get(tenant);
    Items items = omitted == null ? null : omitted.get(new Key(HELD_SAMPLE, ""));
    return items != null
        && items.firstUnixNanos() < endUnixNanos
        && items.lastUnixNanos() >= startUnixNanos;
  }

  /** Removes the entries whose last item has expired. */
  public synchronized void forget(long beforeUnixNanos) {
    for (Map<Key, Items> omitted : tenants.values()) {
      omitted.values().removeIf(items -> items.lastUnixNanos() < beforeUnixNanos);
    }
    tenants.values().removeIf(Map::isEmpty);
  }

  /** Empty if nothing was omitted. */
  public synchronized Bytes encode() {
    ByteOutput out = new ByteOutput(64);
    tenants.forEach((tenant, omitted) ->
        Multimaps.index(omitted.entrySet(), entry -> entry.getKey().reason())
            .asMap()
            .forEach((reason, entries) -> {
              out.string(tenant);
              out.string(reason);
              encode(entries, out);
            }));
    return Bytes.copyOf(out.toByteArray());
  }

  private static void encode(Collection<Map.Entry<Key, Items>> entries, ByteOutput out) {
    out.varint(entries.size());
    long previous = 0;
    for (Map.Entry<Key, Items> entry : entries) {
      Items items = entry.getValue();
      out.string(entry.getKey().name());
      out.varint(items.count());
      out.zigzag(items.firstUnixNanos() - previous);
      out.varint(items.lastUnixNanos() - items.firstUnixNanos());
      previous = items.firstUnixNanos();
    }
  }

  public static Omissions decode(Bytes bytes) {
    Omissions omissions = new Omissions();
    ByteInput in = new ByteInput(bytes.unsafeArray());
    while (in.remaining() > 0) {
      Map<Key, Items> omitted = omissions.mutable(in.string());
      String reason = in.string();
      long first = 0;
      for (int remaining = in.count(); remaining > 0; remaining--) {
        Key key = new Key(reason, in.string());
        long count = in.varint();
        first += in.zigzag();
        omitted.put(key, new Items(count, first, first + in.varint()));
      }
    }
    return omissions;
  }
}
