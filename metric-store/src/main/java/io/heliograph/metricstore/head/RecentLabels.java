package io.heliograph.metricstore.head;

import io.heliograph.metricstore.index.ByteKeys;
import io.heliograph.metricstore.index.GrowingTerms;
import io.heliograph.metricstore.index.PartKind;
import io.heliograph.metricstore.index.TermExtractor;
import io.heliograph.wire.WireCursor;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Adds attribute lists to a term dictionary, and caches the term numbers of their labels. A pod's
 * hundred lists repeat the same few labels, whose terms are then encoded and looked up only once.
 * Guarded by its owner's lock.
 */
final class RecentLabels {

  private static final int SLOTS = 1 << 11;

  private final GrowingTerms terms;
  private final TermExtractor extractor = new TermExtractor();
  private final WireCursor cursor = new WireCursor();

  /** Each is a list of one attribute. A label replaces the one in its slot. */
  private final byte[] @Nullable [] labels = new byte[SLOTS][];

  private final int[] numbers = new int[SLOTS];

  RecentLabels(GrowingTerms terms) {
    this.terms = terms;
  }

  /**
   * @param part a KeyValueList
   */
  void add(byte[] part, int ordinal) {
    cursor.reset(part, 0, part.length);
    for (int from = 0; cursor.nextField(); from = cursor.end()) {
      int slot = ByteKeys.hash(part, from, cursor.end() - from) & SLOTS - 1;
      byte[] known = labels[slot];
      if (known != null && Arrays.equals(known, 0, known.length, part, from, cursor.end())) {
        terms.add(numbers[slot], ordinal);
      } else {
        addUncached(Arrays.copyOfRange(part, from, cursor.end()), slot, ordinal);
      }
    }
  }

  private void addUncached(byte[] label, int slot, int ordinal) {
    extractor.extract(
        PartKind.ATTRIBUTES,
        label,
        (term, length) -> {
          numbers[slot] = terms.add(term, length, ordinal);
          labels[slot] = label;
        });
  }
}
