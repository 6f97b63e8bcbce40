package io.heliograph.metricstore.index;

import java.util.Arrays;
import java.util.function.IntConsumer;
import java.util.function.IntPredicate;

/**
 * An append-only list of ascending part ordinals. A target's series arrive together, so most lists
 * consist of a few runs. Guarded by its owner's lock.
 */
final class PartList implements TermLookup.Parts {

  /** A complement ends a run that began with the previous entry: 3, 7, ~9 means 3, 7, 8, 9. */
  private int[] entries = new int[4];

  private int length;
  private int count;

  static PartList of(int part) {
    PartList list = new PartList();
    list.entries[list.length++] = part;
    list.count = 1;
    return list;
  }

  /** Appends an ordinal, unless it repeats the last one. */
  void add(int part) {
    int last = last(length - 1);
    if (part == last) {
      return;
    }
    boolean continuesRun = part == last + 1;
    if (continuesRun && entries[length - 1] < 0) {
      length--;
    } else if (length == entries.length) {
      entries = Arrays.copyOf(entries, length + length / 2);
    }
    entries[length++] = continuesRun ? ~part : part;
    count++;
  }

  /** The ints that it has room for. */
  int capacity() {
    return entries.length;
  }

  private int first(int entry) {
    return entries[entry] < 0 ? entries[entry - 1] + 1 : entries[entry];
  }

  private int last(int entry) {
    return entries[entry] < 0 ? ~entries[entry] : entries[entry];
  }

  @Override
  public void forEach(IntConsumer visitor) {
    for (int entry = 0; entry < length; entry++) {
      for (int part = first(entry), last = last(entry); part <= last; part++) {
        visitor.accept(part);
      }
    }
  }

  /** Tests the newest parts first: they are the most likely to have points in a query's range. */
  @Override
  public boolean anyMatch(IntPredicate test) {
    for (int entry = length - 1; entry >= 0; entry--) {
      for (int part = last(entry), first = first(entry); part >= first; part--) {
        if (test.test(part)) {
          return true;
        }
      }
    }
    return false;
  }

  @Override
  public void forEachRun(TermLookup.RunVisitor visitor) {
    for (int entry = 0; entry < length; entry++) {
      visitor.run(first(entry), last(entry) + 1);
    }
  }

  @Override
  public int count() {
    return count;
  }
}
