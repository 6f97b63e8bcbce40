package io.heliograph.storage.attribute;

import io.heliograph.storage.page.LongColumn;
import io.heliograph.storage.page.RowSet;
import java.util.Arrays;
import java.util.function.IntPredicate;

/**
 * Maps the rows of a level's table to owners with weights. The owner of an event is its span. A
 * resource is its own owner, and weighs as much as all its items together. Confined to one thread.
 */
public final class LevelItems {

  /** The owner of each row; empty if each row is its own owner. */
  private final int[] parents;

  /** Indexed by owner. The last owner has weight 0 and stands for absent values. */
  private final long[] weights;

  /** The counting round in which each owner was last counted. */
  private final int[] countedInRound;

  private int round;
  private long counted;

  private LevelItems(int[] parents, long[] weights) {
    this.parents = parents;
    this.weights = weights;
    this.countedInRound = new int[weights.length];
  }

  /** Returns weight 1 for each given item and 0 for the others, followed by one extra 0. */
  public static long[] ones(RowSet items) {
    long[] weights = new long[items.size() + 1];
    for (int item = items.next(0); item >= 0; item = items.next(item + 1)) {
      weights[item] = 1;
    }
    return weights;
  }

  /** Creates the mapping for the item table itself. */
  public static LevelItems each(long[] weights) {
    return new LevelItems(new int[0], weights);
  }

  /**
   * Creates the mapping for a table that items refer to.
   *
   * @param references the row that each item refers to
   */
  public static LevelItems shared(LongColumn references, int rowCount, long[] weights) {
    long[] sums = new long[rowCount + 1];
    int[] rows = references.toInts();
    for (int item = 0; item < rows.length; item++) {
      sums[rows[item]] += weights[item];
    }
    return new LevelItems(new int[0], sums);
  }

  /**
   * Creates the mapping for a table of children, such as events.
   *
   * @param counts the number of children of each item
   */
  public static LevelItems children(LongColumn counts, long[] weights) {
    return new LevelItems(ValueRows.parentsOf(counts), weights);
  }

  /** The weights, indexed by owner. */
  public long[] weights() {
    return weights;
  }

  /** The weight of each given row. */
  public long[] weights(int[] rows) {
    long[] rowWeights = new long[rows.length];
    for (int i = 0; i < rows.length; i++) {
      rowWeights[i] = weight(rows[i]);
    }
    return rowWeights;
  }

  /** Whether any given row has a non-zero weight. */
  public boolean hasWeight(int[] rows) {
    return Arrays.stream(rows).anyMatch(row -> weight(row) != 0);
  }

  private long weight(int row) {
    return weights[parents.length == 0 ? row : parents[row]];
  }

  /** The owners of the given rows. May return the argument itself. */
  public int[] owners(int[] rows) {
    if (parents.length == 0) {
      return rows;
    }
    int[] owners = new int[rows.length];
    for (int i = 0; i < rows.length; i++) {
      owners[i] = parents[rows[i]];
    }
    return owners;
  }

  /** The owners of the first rows; an absent row gets the last owner, whose weight is 0. */
  public int[] owners(int rowCount, IntPredicate isPresent) {
    int noOwner = weights.length - 1;
    int[] owners = new int[rowCount];
    for (int row = 0; row < rowCount; row++) {
      int owner = parents.length == 0 ? row : parents[row];
      owners[row] = isPresent.test(row) ? owner : noOwner;
    }
    return owners;
  }

  /** Starts a new count of the items that have a field. */
  public void beginCount() {
    round++;
    counted = 0;
  }

  /** Counts the items of the given owners, each at most once per count, and returns the total. */
  public long count(int[] owners) {
    for (int owner : owners) {
      if (countedInRound[owner] != round) {
        countedInRound[owner] = round;
        counted += weights[owner];
      }
    }
    return counted;
  }
}
