package io.heliograph.logindex.substring;

import io.heliograph.storage.index.PageTerms;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.BitSet;

/** The distinct grams of one kind that a page indexes, up to a limit. Confined to one thread. */
final class GramSample {

  /** A random multiplier, so that clients cannot predict table slots. */
  private static final long SPREAD = new SecureRandom().nextLong() | 1;

  private final Symbols symbols;
  private final GramKind kind;
  private final BitSet starts;

  /** An open-addressing table of grams, none of which is 0. */
  private final long[] table;

  /** One position of each distinct gram. */
  private final int[] positions;

  private int size;

  GramSample(Symbols symbols, GramKind kind, int gramsMax) {
    this.symbols = symbols;
    this.kind = kind;
    this.starts = kind.starts(symbols);
    this.positions = new int[Math.min(gramsMax, starts.cardinality())];
    this.table = new long[4 * Integer.highestOneBit(positions.length | 1)];
  }

  /** Takes every {@code stride}-th gram of each run; takes none if they exceed the limit. */
  boolean tryTake(int stride) {
    int run = starts.nextSetBit(0);
    while (run >= 0) {
      int runEnd = starts.nextClearBit(run);
      for (int at = run + stride - 1; at < runEnd; at += stride) {
        if (!tryAdd(at)) {
          Arrays.fill(table, 0);
          size = 0;
          return false;
        }
      }
      run = starts.nextSetBit(runEnd);
    }
    return true;
  }

  private boolean tryAdd(int position) {
    long gram = symbols.packed(position, kind.length());
    int slot = (int) ((gram * SPREAD) >>> Long.numberOfLeadingZeros(table.length - 1));
    while (table[slot] != 0) {
      if (table[slot] == gram) {
        return true;
      }
      slot = (slot + 1) & (table.length - 1);
    }
    if (size == positions.length) {
      return false;
    }
    table[slot] = gram;
    positions[size++] = position;
    return true;
  }

  void addTo(PageTerms.TermSet terms) {
    for (int i = 0; i < size; i++) {
      terms.add(symbols.array(), positions[i], kind.length());
    }
  }
}
