package io.heliograph.storage.page;

import static java.util.Objects.checkIndex;

import io.heliograph.base.encoding.Bytes;
import io.heliograph.base.encoding.CorruptBytesException;
import io.heliograph.storage.page.codec.EntryBytes;
import io.heliograph.wire.WireWriter;
import java.util.Arrays;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The decoded values of a {@link ColumnKind#BYTES} or {@link ColumnKind#FIXED} column.
 *
 * <p>Values refer to <em>entries</em>, the byte strings that the page stores. With a dictionary
 * several values share an entry, so a predicate is evaluated once for each entry; without one,
 * entry {@code i} is value {@code i}. As with {@link LongColumn}, a column of in-memory rows is
 * immutable, and a column of an encoded page is confined to the reading thread.
 */
public final class BytesColumn {

  static final BytesColumn EMPTY = new BytesColumn(EntryBytes.NONE, new int[1], 0, 0, null, 0);

  private final EntryBytes data;
  private final int[] offsets;
  private final int width;
  private final int entryCount;

  /*
   * The entry of each value, either as the builder's array or as an encoded column. Both are null
   * if entry and value numbers are equal.
   */
  private final int @Nullable [] entries;
  private final @Nullable LongColumn references;
  private final int count;
  private int exampleCount;
  private Supplier<LongColumn> examples = () -> LongColumn.EMPTY;

  /**
   * @param offsets the start of each entry in {@code data}, followed by the end of the last; unused
   *     if the width is positive
   * @param width length of every entry, or 0 if lengths differ
   * @param entries the entry of each value, or null if entry and value are the same
   */
  BytesColumn(
      EntryBytes data,
      int[] offsets,
      int width,
      int entryCount,
      int @Nullable [] entries,
      int count) {
    this(data, offsets, width, entryCount, entries, null, count);
  }

  private BytesColumn(
      EntryBytes data,
      int[] offsets,
      int width,
      int entryCount,
      int @Nullable [] entries,
      @Nullable LongColumn references,
      int count) {
    this.data = data;
    this.offsets = offsets;
    this.width = width;
    this.entryCount = entryCount;
    this.entries = entries;
    this.references = references;
    this.count = count;
    this.exampleCount = entryCount;
  }

  /**
   * Wraps values computed at read time, without copying them.
   *
   * @param references the entry of each value
   */
  public static BytesColumn of(BytesDictionary entries, long[] references) {
    return new BytesColumn(
        new EntryBytes(entries.data()),
        entries.offsets(),
        0,
        entries.size(),
        null,
        LongColumn.of(references),
        references.length);
  }

  /** Copies some values to a column without a dictionary. */
  public BytesColumn select(int[] indexes) {
    int[] starts = new int[indexes.length + 1];
    for (int i = 0; i < indexes.length; i++) {
      starts[i + 1] = Math.addExact(starts[i], length(entryOf(indexes[i])));
    }
    byte[] copy = new byte[starts[indexes.length]];
    for (int i = 0; i < indexes.length; i++) {
      int entry = entryOf(indexes[i]);
      System.arraycopy(dataOf(entry), start(entry), copy, starts[i], length(entry));
    }
    return new BytesColumn(new EntryBytes(copy), starts, 0, indexes.length, null, indexes.length);
  }

  /** Returns a column with the same entries and the given value-to-entry references. */
  BytesColumn withReferences(LongColumn valueReferences) {
    return new BytesColumn(
        data, offsets, width, entryCount, null, valueReferences, valueReferences.count());
  }

  /**
   * Returns the same column, with the knowledge that its first entries are one example of each
   * {@linkplain io.heliograph.storage.filter.TextTemplate template}.
   *
   * @param ofOthers provides the example of each later entry
   */
  public BytesColumn withExamples(int firstEntries, Supplier<LongColumn> ofOthers) {
    BytesColumn column =
        new BytesColumn(data, offsets, width, entryCount, entries, references, count);
    column.exampleCount = firstEntries;
    column.examples = ofOthers;
    return column;
  }

  /** The number of first entries that have all templates; all entries if none are known. */
  public int exampleCount() {
    return exampleCount;
  }

  /** For each entry after the examples, the example that has its template. */
  public int[] examplesOfOthers() {
    return examples.get().toInts();
  }

  /** An array in which the examples are at their usual positions; it may lack later entries. */
  public byte[] dataOfExamples() {
    return data.prefix(exampleCount == 0 ? 0 : end(exampleCount - 1));
  }

  /** Decompresses all entries, and returns the column's memory usage in bytes. */
  long decompress() {
    long referenceBytes = references == null ? 0 : references.stored().sizeBytes();
    return data().length + (long) Integer.BYTES * offsets.length + referenceBytes;
  }

  /**
   * Returns a view for another thread, after {@link #decompress}. This instance must not be read.
   */
  BytesColumn view() {
    return new BytesColumn(
        data.view(),
        offsets,
        width,
        entryCount,
        entries,
        references == null ? null : references.view(),
        count);
  }

  /** Whether reading only some entries may save the decompression of others. */
  public boolean hasCompressedParts() {
    return data.hasUnreadParts();
  }

  /** See {@link EntryBytes#onRead}. */
  int onDecompression(IntConsumer partLengths) {
    return data.onRead(partLengths);
  }

  /** Number of values. */
  public int count() {
    return count;
  }

  /** Number of byte strings held. */
  public int entryCount() {
    return entryCount;
  }

  /** Whether values refer to entries of a dictionary, so that entries may be fewer than values. */
  public boolean hasDictionary() {
    return entries != null || references != null;
  }

  /** The entry of value {@code index}. */
  public int entryOf(int index) {
    checkIndex(index, count);
    if (entries != null) {
      return entries[index];
    }
    return references == null ? index : (int) references.at(index);
  }

  /** Writes the entry numbers of a range of values to the start of an array. */
  public void readEntries(int from, int to, long[] target) {
    if (references == null) {
      for (int index = from; index < to; index++) {
        target[index - from] = entryOf(index);
      }
    } else {
      references.read(from, to, target, 0);
    }
  }

  /** The entry number of each value, in a new array. */
  public long[] entriesOfValues() {
    long[] all = new long[count];
    readEntries(0, count, all);
    return all;
  }

  /** The entry number of each value, as ints. */
  public int[] entryCodes() {
    if (references != null) {
      return references.toInts();
    }
    return entries == null ? RowSet.all(count).toArray() : Arrays.copyOf(entries, count);
  }

  /**
   * Gives each value the code of its entry.
   *
   * @param codeOfEntry must not be modified afterwards
   */
  public RowCodes codes(int[] codeOfEntry) {
    if (references != null) {
      return RowCodes.lookUp(references, codeOfEntry);
    }
    if (entries == null) {
      return RowCodes.of(codeOfEntry);
    }
    int[] codes = new int[count];
    for (int index = 0; index < count; index++) {
      codes[index] = codeOfEntry[entries[index]];
    }
    return RowCodes.of(codes);
  }

  /** Like {@link #in(RowSet)}, but values outside {@code among} may be omitted. */
  public RowSet in(RowSet wanted, RowSet among) {
    return hasDictionary() && among.isSparse()
        ? among.where(i -> wanted.contains(entryOf(i)))
        : in(wanted);
  }

  /** The values whose entries are in a set of entries. */
  public RowSet in(RowSet wanted) {
    if (references != null) {
      return references.in(wanted);
    }
    if (entries == null) {
      return wanted;
    }
    RowSet values = RowSet.none(count);
    for (int i = 0; i < count; i++) {
      if (wanted.contains(entries[i])) {
        values.add(i);
      }
    }
    return values;
  }

  /**
   * Checks every value and returns this column.
   *
   * @throws CorruptBytesException if a value refers to a nonexistent entry
   */
  BytesColumn verified() {
    byte[] ignored = data();
    for (int i = 0; i < count; i++) {
      int entry = entryOf(i);
      if (entry < 0 || entry >= entryCount) {
        throw new CorruptBytesException(
            "dictionary entry is out of range: "
                + entry
                + " (expected: one of "
                + entryCount
                + ")");
      }
    }
    return this;
  }

  /**
   * The array that holds all entries; read-only, and valid within {@link #start} and {@link #end}.
   */
  public byte[] data() {
    return data.all();
  }

  /** The same array, for sparse reads: only {@code entry} is guaranteed to be decompressed. */
  public byte[] dataOf(int entry) {
    return data.with(start(entry), end(entry));
  }

  /** Where entry {@code entry} begins in {@link #data()}. */
  public int start(int entry) {
    checkIndex(entry, entryCount);
    return width > 0 ? entry * width : offsets[entry];
  }

  /** Where entry {@code entry} ends in {@link #data()}. */
  public int end(int entry) {
    checkIndex(entry, entryCount);
    return width > 0 ? (entry + 1) * width : offsets[entry + 1];
  }

  public int length(int entry) {
    return end(entry) - start(entry);
  }

  /** A copy of value {@code index}. */
  public Bytes at(int index) {
    return entry(entryOf(index));
  }

  /** Writes a value as a field of a protobuf message. */
  public void write(int index, WireWriter out, int tag) {
    int entry = entryOf(index);
    out.bytes(tag, dataOf(entry), start(entry), length(entry));
  }

  /** Writes a value as a protobuf field, unless the value or the whole column is empty. */
  public void writeUnlessEmpty(int index, WireWriter out, int tag) {
    if (count > 0 && !isEmpty(index)) {
      write(index, out, tag);
    }
  }

  /** Whether a value has no bytes. */
  public boolean isEmpty(int index) {
    return length(entryOf(index)) == 0;
  }

  /** A copy of entry {@code entry}. */
  public Bytes entry(int entry) {
    return Bytes.copyOf(dataOf(entry), start(entry), length(entry));
  }

  /**
   * The entry equal to {@code value}, or -1; the first such entry if the column has no dictionary.
   */
  public int find(Bytes value) {
    for (int entry = 0; entry < entryCount; entry++) {
      int length = width > 0 ? width : offsets[entry + 1] - offsets[entry];
      if (length == value.length() && value.contentEquals(dataOf(entry), start(entry), length)) {
        return entry;
      }
    }
    return -1;
  }
}
