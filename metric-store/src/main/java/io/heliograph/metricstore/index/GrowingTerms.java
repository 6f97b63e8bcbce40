package io.heliograph.metricstore.index;

import com.google.common.primitives.Ints;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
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

  /** The prefix of each key, with its position in {@link #termsOfKeys}. */
  private final ByteKeys prefixes = new ByteKeys();

  private final List<TermNumbers> termsOfKeys = new ArrayList<>();
  private final List<String> attributeKeys = new ArrayList<>();
  private long nominalBytes;

  /** The numbers of one key's terms. */
  private static final class TermNumbers {
    private int[] numbers = new int[2];
    private int count;
  }

  /** An estimate of the memory that depends on the added terms alone, not on array capacities. */
  public long nominalBytes() {
    return nominalBytes;
  }

  /** The approximate memory used. */
  public long sizeBytes() {
    return terms.sizeBytes()
        + 5L * terms.size()
        + 2 * prefixes.sizeBytes()
        + 100L * (lists.size() + prefixes.size());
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
      lists.get(~known).add(part);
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
      termsOfKeys.add(new TermNumbers());
      if (term[0] == SeriesTerm.ATTRIBUTE) {
        attributeKeys.add(SeriesTerm.key(term));
      }
    }
    TermNumbers ofKey = termsOfKeys.get(key);
    ofKey.numbers = Ints.ensureCapacity(ofKey.numbers, ofKey.count + 1, ofKey.count / 2);
    ofKey.numbers[ofKey.count++] = number;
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
    return Collections.unmodifiableList(attributeKeys);
  }

  @Override
  public int valueCount(String key) {
    byte[] prefix = SeriesTerm.attributePrefix(key);
    int number = numberOf(prefixes, prefix, prefix.length);
    return number < 0 ? 0 : termsOfKeys.get(number).count;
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
      return termsOfKeys.stream().anyMatch(ofKey -> anyTerm(ofKey, prefix, test));
    }
    int key = numberOf(prefixes, prefix, SeriesTerm.prefixLength(prefix));
    return key >= 0 && anyTerm(termsOfKeys.get(key), prefix, test);
  }

  private boolean anyTerm(TermNumbers ofKey, byte[] prefix, TermPredicate test) {
    for (int i = 0; i < ofKey.count; i++) {
      int number = ofKey.numbers[i];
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
