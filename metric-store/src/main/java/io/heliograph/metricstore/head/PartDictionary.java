package io.heliograph.metricstore.head;

import io.heliograph.metricstore.index.ByteKeys;
import io.heliograph.metricstore.index.GrowingTerms;
import io.heliograph.metricstore.index.PartKind;
import io.heliograph.metricstore.index.TermExtractor;
import io.heliograph.metricstore.series.SeriesParts;
import io.heliograph.storage.table.SlotTable;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A dictionary of the parts of one kind, keyed by canonical bytes, with their terms. Aliases map
 * non-canonical bytes, as sent, to a part, so that repeated input need not be canonicalized again.
 *
 * <p>Guarded by its owner's lock, or confined to one thread.
 */
public final class PartDictionary {

  /** Bounds the alias table against exporters that shuffle their attributes. */
  private static final int ALIASES_PER_PART_MAX = 8;

  private static final int BASE_ALIASES_MAX = 1024;

  private static final long BASE_ALIAS_BYTES_MAX = 256 << 10;

  /** Memory of a part's hash and slot. */
  private static final int ENTRY_BYTES = 24;

  /** Memory per part in addition to its bytes and hash: the array header and a reference. */
  private static final int PART_BYTES = 24;

  /** Smaller dictionaries are not worth the memory of {@link RecentLabels}. */
  private static final int CACHED_PARTS_MIN = 1 << 12;

  private final PartKind kind;
  private final SlotTable ordinals = new SlotTable();
  private final ByteKeys aliases = new ByteKeys();
  private final GrowingTerms terms = new GrowingTerms();
  private final TermExtractor extractor = new TermExtractor();

  /** In {@link Pages}; null for missing parts. */
  private volatile byte[][] @Nullable [] parts = new byte[0][][];

  private int capacity;

  /** Two longs per part. */
  private final LongColumn hashes = new LongColumn();

  private @Nullable RecentLabels labels;
  private int size;
  private long partBytes;

  public PartDictionary(PartKind kind) {
    this.kind = kind;
  }

  public int size() {
    return size;
  }

  public long sizeBytes() {
    return ordinals.sizeBytes()
        + aliases.sizeBytes()
        + terms.sizeBytes()
        + hashes.sizeBytes()
        + partBytes;
  }

  /** The memory of the parts themselves. */
  long partBytes() {
    return partBytes;
  }

  /** A memory estimate that depends only on the parts, so it is the same after a restart. */
  long nominalBytes() {
    return partBytes + (long) ENTRY_BYTES * size + terms.nominalBytes();
  }

  public GrowingTerms terms() {
    return terms;
  }

  /**
   * Returns the ordinal of the part that has these canonical bytes or this alias, or -1.
   *
   * @param hash the hash of the bytes; see {@link ByteKeys#hash}
   */
  int find(int hash, byte[] array, int offset, int length) {
    for (int slot = ordinals.first(hash); ordinals.isTaken(slot); slot = ordinals.next(slot)) {
      if (ordinals.hash(slot) == hash) {
        byte[] part = part(ordinals.number(slot));
        if (Arrays.equals(part, 0, part.length, array, offset, offset + length)) {
          return ordinals.number(slot);
        }
      }
    }
    int alias = aliases.size() == 0 ? -1 : aliases.find(hash, array, offset, length);
    return alias < 0 ? -1 : aliases.value(alias);
  }

  /** The part with these canonical bytes, or -1. */
  public int find(byte[] part) {
    return find(ByteKeys.hash(part, 0, part.length), part, 0, part.length);
  }

  /** Registers the bytes as an alias of a part, unless the alias table is full. */
  void addAlias(int hash, byte[] array, int offset, int length, int ordinal) {
    if (aliases.size() < BASE_ALIASES_MAX + ALIASES_PER_PART_MAX * size
        && aliases.sizeBytes() + length
            < BASE_ALIAS_BYTES_MAX + partBytes + (long) ENTRY_BYTES * size) {
      aliases.add(hash, array, offset, length, ordinal);
    }
  }

  /** Adds a new part and returns its ordinal. */
  public int add(byte[] part) {
    int ordinal = size;
    put(ordinal, part);
    return ordinal;
  }

  /** Stores a part at an ordinal at or beyond the end. Skipped ordinals remain empty. */
  void put(int ordinal, byte[] part) {
    while (ordinal >= capacity) {
      parts = Pages.grow(parts, capacity, byte[][]::new);
      capacity = Pages.nextCapacity(capacity);
    }
    parts[Pages.page(ordinal)][Pages.offset(ordinal)] = part;
    long[] hash = SeriesParts.hash(part);
    hashes.set(2 * ordinal, hash[0]);
    hashes.set(2 * ordinal + 1, hash[1]);
    size = ordinal + 1;
    partBytes += PART_BYTES + part.length;
    ordinals.add(ByteKeys.hash(part, 0, part.length), ordinal);
    addTerms(ordinal, part);
  }

  private void addTerms(int ordinal, byte[] part) {
    if (kind != PartKind.ATTRIBUTES || size < CACHED_PARTS_MIN) {
      extractor.extract(kind, part, (term, length) -> terms.add(term, length, ordinal));
      return;
    }
    if (labels == null) {
      labels = new RecentLabels(terms);
    }
    labels.add(part, ordinal);
  }

  boolean has(int ordinal) {
    return ordinal < size && parts[Pages.page(ordinal)][Pages.offset(ordinal)] != null;
  }

  /** Requires no lock for an ordinal that was read under the lock. */
  public byte[] part(int ordinal) {
    byte[] part = parts[Pages.page(ordinal)][Pages.offset(ordinal)];
    if (part == null) {
      throw new IllegalStateException("unknown part of " + kind + ": " + ordinal);
    }
    return part;
  }

  public long[] hash(int ordinal) {
    return new long[] {hashes.at(2 * ordinal), hashes.at(2 * ordinal + 1)};
  }
}
