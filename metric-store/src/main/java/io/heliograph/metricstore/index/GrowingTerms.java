package io.heliograph.metricstore.index;

import com.google.common.primitives.Ints;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;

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

  /** The prefix of each key. A flood of keys must not cost objects. */
  private final ByteKeys prefixes = new ByteKeys();

  /** By key: its first term, its last term, and the number of its terms. */
  private int[] firstTerms = {};

  private int[] lastTerms = {};
  private int[] termCounts = {};

  /** By term: the next one of its key. */
  private int[] nextTerms = {};

  private long postings;
  private long nominalBytes;

  /** An estimate of the memory that depends on the added terms alone, not on array capacities. */
  public long nominalBytes() {
    return nominalBytes;
  }

  /** The approximate memory used. */
  public long sizeBytes() {
    return terms.sizeBytes()
        + prefixes.sizeBytes()
        + Integer.BYTES * (3L * firstTerms.length + nextTerms.length + postings)
        + (long) LIST_BYTES * lists.size();
  }

  /**
   * Adds a part to the term that is the first {@code length} bytes of the array.
   *
   * @return the term's number
   */
  @CanIgnoreReturnValue
  public int add(byte[] term, int length, int part) {
    int hash = ByteKeys.hash(term, 0, length);
    int number = terms.find(hash, term, 0, length);
    if (number >= 0) {
      add(number, part);
      return number;
    }
    addToKey(term, terms.size());
    terms.add(hash, term, 0, length, part);
    nominalBytes += TERM_BYTES + length;
    return terms.size() - 1;
  }

  /** Adds a part to the term with this number. */
  public void add(int number, int part) {
    nominalBytes += POSTING_BYTES;
    int known = terms.value(number);
    if (known < 0) {
      PartList list = lists.get(~known);
      postings -= list.capacity();
      list.add(part);
      postings += list.capacity();
    } else if (known != part) {
      PartList list = PartList.of(known);
      list.add(part);
      terms.setValue(number, ~lists.size());
      lists.add(list);
      nominalBytes += LIST_BYTES;
    }
  }

  private void addToKey(byte[] term, int number) {
    int length = SeriesTerm.prefixLength(term);
    int key = numberOf(prefixes, term, length);
    if (key < 0) {
      key = prefixes.size();
      prefixes.add(ByteKeys.hash(term, 0, length), term, 0, length, key);
      firstTerms = Ints.ensureCapacity(firstTerms, key + 1, key / 2);
      lastTerms = Ints.ensureCapacity(lastTerms, key + 1, key / 2);
      termCounts = Ints.ensureCapacity(termCounts, key + 1, key / 2);
      firstTerms[key] = number;
    } else {
      nextTerms[lastTerms[key]] = number;
    }
    nextTerms = Ints.ensureCapacity(nextTerms, number + 1, number / 2);
    lastTerms[key] = number;
    termCounts[key]++;
  }

  private static int numberOf(ByteKeys table, byte[] bytes, int length) {
    return table.find(ByteKeys.hash(bytes, 0, length), bytes, 0, length);
  }

  @Override
  public void find(byte[] term, IntConsumer parts) {
    int number = numberOf(terms, term, term.length);
    if (number >= 0) {
      parts(number).forEach(parts);
    }
  }

  @Override
  public int count(byte[] term) {
    int number = numberOf(terms, term, term.length);
    return number < 0 ? 0 : parts(number).count();
  }

  @Override
  public List<String> keys() {
    return IntStream.range(0, prefixes.size())
        .mapToObj(key -> {
          int offset = prefixes.offset(key);
          return Arrays.copyOfRange(prefixes.array(key), offset, offset + prefixes.length(key));
        })
        .filter(prefix -> prefix[0] == SeriesTerm.ATTRIBUTE)
        .map(SeriesTerm::key)
        .toList();
  }

  @Override
  public int valueCount(String key) {
    byte[] prefix = SeriesTerm.attributePrefix(key);
    int number = numberOf(prefixes, prefix, prefix.length);
    return number < 0 ? 0 : termCounts[number];
  }

  private Parts parts(int number) {
    int value = terms.value(number);
    return value < 0 ? lists.get(~value) : visitor -> visitor.accept(value);
  }

  @Override
  public void scan(byte[] prefix, TermVisitor visitor) {
    var _ =
        anyTerm(
            prefix,
            (array, offset, length, parts) -> {
              visitor.term(array, offset, length, parts);
              return false;
            });
  }

  /** Tests the terms key by key, in insertion order. */
  @Override
  public boolean anyTerm(byte[] prefix, TermPredicate test) {
    if (prefix.length <= 1) {
      return IntStream.range(0, prefixes.size()).anyMatch(key -> anyTerm(key, prefix, test));
    }
    int key = numberOf(prefixes, prefix, SeriesTerm.prefixLength(prefix));
    return key >= 0 && anyTerm(key, prefix, test);
  }

  private boolean anyTerm(int key, byte[] prefix, TermPredicate test) {
    for (int i = 0, number = firstTerms[key];
        i < termCounts[key];
        i++, number = nextTerms[number]) {
      byte[] array = terms.array(number);
      int offset = terms.offset(number);
      int length = terms.length(number);
      if (length >= prefix.length
          && Arrays.equals(array, offset, offset + prefix.length, prefix, 0, prefix.length)
          && test.term(array, offset, length, parts(number))) {
        return true;
      }
    }
    return false;
  }
}
