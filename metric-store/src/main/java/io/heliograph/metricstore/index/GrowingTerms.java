package io.heliograph.metricstore.index;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntConsumer;

/**
 * A mutable in-memory term dictionary. Parts are added in ordinal order. Guarded by its owner's
 * lock.
 */
public final class GrowingTerms implements TermLookup {

  private static final int TERM_BYTES = 40;
  private static final int LIST_BYTES = 60;
  private static final int POSTING_BYTES = 3;

  /** Maps a term to the ordinal of its only part, or to the complement of its list's index. */
  private final ByteKeys terms = new ByteKeys();

  private final List<PartList> lists = new ArrayList<>();

  private long nominalBytes;

  /** An estimate of the memory that depends on the added terms alone, not on array capacities. */
  public long nominalBytes() {
    return nominalBytes;
  }

  /** The approximate memory used. */
  public long sizeBytes() {
    return terms.sizeBytes() + 100L * lists.size();
  }

  /** Adds a part to the term that is the first {@code length} bytes of the array. */
  public void add(byte[] term, int length, int part) {
    int hash = ByteKeys.hash(term, 0, length);
    int number = terms.find(hash, term, 0, length);
    if (number < 0) {
      terms.add(hash, term, 0, length, part);
      nominalBytes += TERM_BYTES + length;
      return;
    }
    nominalBytes += POSTING_BYTES;
    int known = terms.value(number);
    if (known < 0) {
      lists.get(~known).add(part);
    } else if (known != part) {
      PartList list = PartList.of(known);
      list.add(part);
      terms.setValue(number, ~lists.size());
      lists.add(list);
      nominalBytes += LIST_BYTES;
    }
  }

  @Override
  public void find(byte[] term, IntConsumer parts) {
    int number = terms.find(ByteKeys.hash(term, 0, term.length), term, 0, term.length);
    if (number >= 0) {
      parts(number).forEach(parts);
    }
  }

  private Parts parts(int number) {
    int value = terms.value(number);
    return value < 0 ? lists.get(~value) : visitor -> visitor.accept(value);
  }

  /** Visits terms in insertion order. */
  @Override
  public void scan(byte[] prefix, TermVisitor visitor) {
    for (int number = 0; number < terms.size(); number++) {
      byte[] array = terms.array(number);
      int offset = terms.offset(number);
      int length = terms.length(number);
      if (SortedTerms.startsWith(array, offset, length, prefix)) {
        visitor.term(array, offset, length, parts(number));
      }
    }
  }

  /** Encodes the terms in the format of {@link SortedTerms}. */
  public byte[] toSortedTerms() {
    Integer[] order = new Integer[terms.size()];
    Arrays.setAll(order, number -> number);
    Arrays.sort(order, this::compare);
    SortedTerms.Builder builder = new SortedTerms.Builder();
    for (int number : order) {
      int offset = terms.offset(number);
      byte[] term = Arrays.copyOfRange(terms.array(number), offset, offset + terms.length(number));
      int value = terms.value(number);
      builder.add(term, value < 0 ? lists.get(~value) : PartList.of(value));
    }
    return builder.build();
  }

  private int compare(int a, int b) {
    int startA = terms.offset(a);
    int startB = terms.offset(b);
    return Arrays.compareUnsigned(
        terms.array(a),
        startA,
        startA + terms.length(a),
        terms.array(b),
        startB,
        startB + terms.length(b));
  }
}
