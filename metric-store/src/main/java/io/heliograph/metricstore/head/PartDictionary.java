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
 * Parts of one kind, by their canonical bytes, with their terms. Aliases lead from bytes as they
 * were sent to the part, where these are others, so that what was seen before needs no canonical
 * form.
 *
 * <p>Guarded by its generation's lock.
 */
final class PartDictionary {

  /** Senders that shuffle attributes must not grow the table without end. */
  private static final int ALIASES_PER_PART_MAX = 8;

  private static final int ALIASES_FREE = 1024;

  private static final long ALIAS_BYTES_FREE = 256 << 10;

  /** Memory of a part's hash and slot. */
  private static final int ENTRY_BYTES = 24;

  /** Memory of a part beside its bytes and its hash: header of the array, reference. */
  private static final int PART_BYTES = 24;

  private final PartKind kind;
  private final SlotTable ordinals = new SlotTable();
  private final ByteKeys aliases = new ByteKeys();
  private final GrowingTerms terms = new GrowingTerms();
  private final TermExtractor extractor = new TermExtractor();
  private byte[] @Nullable [] parts = new byte[16][];

  /** Two longs a part. */
  private long[] hashes = new long[32];

  private int size;
  private long partBytes;

  PartDictionary(PartKind kind) {
    this.kind = kind;
  }

  int size() {
    return size;
  }

  long sizeBytes() {
    return ordinals.sizeBytes()
        + aliases.sizeBytes()
        + terms.sizeBytes()
        + 8L * hashes.length
        + partBytes;
  }

  /** The memory of the parts themselves. */
  long partBytes() {
    return partBytes;
  }

  /** An estimate of the memory that depends on the parts alone: a restart finds the same. */
  long nominalBytes() {
    return partBytes + (long) ENTRY_BYTES * size + terms.nominalBytes();
  }

  GrowingTerms terms() {
    return terms;
  }

  /**
   * The part that is, or was once sent as, these bytes; or -1.
   *
   * @param hash see {@link ByteKeys#hash}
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
  int find(byte[] part) {
    return find(ByteKeys.hash(part, 0, part.length), part, 0, part.length);
  }

  /** From now on the bytes lead to the part, too. */
  void addAlias(int hash, byte[] array, int offset, int length, int ordinal) {
    if (aliases.size() < ALIASES_FREE + ALIASES_PER_PART_MAX * size
        && aliases.sizeBytes() + length < ALIAS_BYTES_FREE + 2 * partBytes) {
      aliases.add(hash, array, offset, length, ordinal);
    }
  }

  /** Adds a part that is not there and returns its ordinal. */
  int add(byte[] part) {
    int ordinal = size;
    put(ordinal, part);
    return ordinal;
  }

  /** Puts a part at an ordinal at or beyond the end; ordinals in between stay without a part. */
  void put(int ordinal, byte[] part) {
    if (ordinal >= parts.length) {
      int capacity = Math.max(ordinal + 1, parts.length + (parts.length >> 1));
      parts = Arrays.copyOf(parts, capacity);
      hashes = Arrays.copyOf(hashes, 2 * capacity);
    }
    parts[ordinal] = part;
    long[] hash = SeriesParts.hash(part);
    hashes[2 * ordinal] = hash[0];
    hashes[2 * ordinal + 1] = hash[1];
    size = ordinal + 1;
    partBytes += PART_BYTES + part.length;
    ordinals.add(ByteKeys.hash(part, 0, part.length), ordinal);
    extractor.extract(kind, part, (term, length) -> terms.add(term, length, ordinal));
  }

  boolean has(int ordinal) {
    return ordinal < size && parts[ordinal] != null;
  }

  byte[] part(int ordinal) {
    byte[] part = parts[ordinal];
    if (part == null) {
      throw new IllegalStateException("part of " + kind + ": " + ordinal + " (expected: known)");
    }
    return part;
  }

  /** The parts by ordinal, as they are now; null where there is none. */
  byte[] @Nullable [] parts() {
    return Arrays.copyOf(parts, size);
  }

  long[] hash(int ordinal) {
    return new long[] {hashes[2 * ordinal], hashes[2 * ordinal + 1]};
  }
}
