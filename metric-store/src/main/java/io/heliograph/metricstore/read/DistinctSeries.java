package io.heliograph.metricstore.read;

import io.heliograph.base.encoding.ByteHash;
import io.heliograph.metricstore.index.PartKind;
import io.heliograph.metricstore.index.SeriesIndex;
import io.heliograph.storage.budget.Reservation;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.table.LongMap;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Detects duplicate series across indexes by a 64-bit hash. With a million series, the chance of
 * any collision is about one in thirty million. Confined to one thread.
 *
 * <p>In one table of two million hashes, each series would be a CPU cache miss. Each resource
 * therefore has its own table: adjacent series mostly share their resource, and the table for the
 * 400 series of a pod has 8 kB.
 */
public final class DistinctSeries {

  private static final long SEED = 0x9E3779B97F4A7C15L;

  /** The memory of a {@link Hashes} without its slots. */
  private static final long TABLE_BYTES = 48;

  private static final int RECENT_ATTRIBUTES = 1 << 10;

  /** Some attributes of the last index, and their hashes. The pods of a service share them. */
  private final int[] recentOrdinals = new int[RECENT_ATTRIBUTES];

  private final long[] recentHashes = new long[RECENT_ATTRIBUTES];

  private final LongMap resources = new LongMap(8);
  private final List<Hashes> ofResources = new ArrayList<>();
  private final Reservation memory;
  private long tableBytes;
  private int count;

  /** The previous series' index and origin, the hash of that origin, and its resource's table. */
  private @Nullable SeriesIndex lastIndex;

  private int lastMetric;
  private int lastResource;
  private int lastScope;
  private long originHash;
  private Hashes table = new Hashes();

  public DistinctSeries(SearchBudget budget) {
    this.memory = new Reservation(budget);
  }

  public int count() {
    return count;
  }

  /** Adds a series. Returns false if it was already present. */
  public boolean add(SeriesIndex index, int series) {
    moveToOrigin(index, series);
    boolean isNew = addToOrigin(index, index.ordinal(PartKind.ATTRIBUTES, series));
    reserve();
    return isNew;
  }

  /**
   * Adds series that have the metric, resource and scope of {@code first}, and returns how many
   * were new.
   *
   * @param attributes has the ordinals of their attributes in {@code [from, to)}
   */
  public int addAll(SeriesIndex index, int first, int[] attributes, int from, int to) {
    moveToOrigin(index, first);
    int before = count;
    for (int i = from; i < to; i++) {
      var _ = addToOrigin(index, attributes[i]);
    }
    reserve();
    return count - before;
  }

  private boolean addToOrigin(SeriesIndex index, int attributes) {
    int slot = attributes & RECENT_ATTRIBUTES - 1;
    if (recentOrdinals[slot] != attributes) {
      recentHashes[slot] = index.partHash(PartKind.ATTRIBUTES, attributes)[0];
      recentOrdinals[slot] = attributes;
    }
    long before = table.sizeBytes();
    boolean isNew = table.add(ByteHash.hash(recentHashes[slot], originHash));
    count += isNew ? 1 : 0;
    tableBytes += table.sizeBytes() - before;
    return isNew;
  }

  private void reserve() {
    memory.growTo(tableBytes + resources.sizeBytes());
  }

  private void moveToOrigin(SeriesIndex index, int series) {
    int metric = index.ordinal(PartKind.METRIC, series);
    int resource = index.ordinal(PartKind.RESOURCE, series);
    int scope = index.ordinal(PartKind.SCOPE, series);
    boolean hasSameResource = index.equals(lastIndex) && resource == lastResource;
    if (hasSameResource && metric == lastMetric && scope == lastScope) {
      return;
    }
    long hash = originHash(index, series);
    if (!hasSameResource) {
      table = tableOf(index.partHash(PartKind.RESOURCE, resource)[0]);
    }
    if (!index.equals(lastIndex)) {
      Arrays.fill(recentOrdinals, -1);
    }
    originHash = hash;
    lastIndex = index;
    lastMetric = metric;
    lastResource = resource;
    lastScope = scope;
  }

  private Hashes tableOf(long resourceHash) {
    int number = resources.putIfAbsent(resourceHash, ofResources.size());
    if (number != LongMap.ABSENT) {
      return ofResources.get(number);
    }
    Hashes added = new Hashes();
    ofResources.add(added);
    tableBytes += TABLE_BYTES + added.sizeBytes();
    return added;
  }

  /** A hash of a series' identity. It is equal in all indexes, and on all servers. */
  static long hash(SeriesIndex index, int series) {
    return mix(index, PartKind.ATTRIBUTES, series, originHash(index, series));
  }

  private static long originHash(SeriesIndex index, int series) {
    long hash = mix(index, PartKind.METRIC, series, SEED);
    hash = mix(index, PartKind.RESOURCE, series, hash);
    return mix(index, PartKind.SCOPE, series, hash);
  }

  private static long mix(SeriesIndex index, PartKind kind, int series, long hash) {
    return ByteHash.hash(index.partHash(kind, index.ordinal(kind, series))[0], hash);
  }

  /** Releases the memory reservation. */
  void release() {
    memory.release();
  }

  /** A set of hashes, with linear probing. An empty slot is 0, so that hash counts as 1. */
  private static final class Hashes {

    private long[] slots = new long[2];
    private int size;

    long sizeBytes() {
      return (long) Long.BYTES * slots.length;
    }

    boolean add(long hash) {
      if (!put(slots, hash == 0 ? 1 : hash)) {
        return false;
      }
      if (++size > slots.length / 2) {
        long[] larger = new long[2 * slots.length];
        for (long each : slots) {
          if (each != 0) {
            var _ = put(larger, each);
          }
        }
        slots = larger;
      }
      return true;
    }

    private static boolean put(long[] slots, long hash) {
      int mask = slots.length - 1;
      int slot = (int) hash & mask;
      for (; slots[slot] != 0; slot = slot + 1 & mask) {
        if (slots[slot] == hash) {
          return false;
        }
      }
      slots[slot] = hash;
      return true;
    }
  }
}
