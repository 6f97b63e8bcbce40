package io.heliograph.traceql.evaluation;

import com.carrotsearch.hppc.sorting.IndirectSort;
import io.heliograph.storage.page.RowSet;
import io.heliograph.traceql.syntax.IntervalPoint.Choice;
import io.heliograph.traceql.table.Intervals;
import io.heliograph.traceql.table.Intervals.Points;
import io.heliograph.traceql.table.SpanOrder;
import io.heliograph.traceql.table.TableView;
import java.util.Arrays;

/**
 * Decides which two points of a spanset form an interval. Confined to the evaluating thread.
 *
 * <p>Each second point takes the first point of its own span, or else of its nearest ancestor, or
 * else the latest one that is not after it, or else the earliest one. {@code first} and {@code
 * last} leave one first point per spanset, or one second point per first point. Points with the
 * same time are ordered like their spans. Points are referred to by their index in {@link Points}.
 */
final class IntervalPairing {
  private static final int NONE = -1;
  private static final int SEVERAL = -2;

  private final TableView table;
  private final Sets sets;
  private final SpanOrder spanOrder;

  IntervalPairing(TableView table, Sets sets) {
    this.table = table;
    this.sets = sets;
    this.spanOrder = new SpanOrder(table.spans());
  }

  /** Pairs points, which must be in row order. */
  Intervals pair(Points allFrom, Choice fromChoice, Points to, Choice toChoice) {
    Points from =
        fromChoice == Choice.EACH
            ? allFrom
            : allFrom.select(choose(allFrom, fromChoice, setsOf(allFrom), sets.count()));
    int[] origins = origins(from, to);
    int[] paired = choose(to, toChoice, origins, from.count());
    int[] pairedOrigins = new int[paired.length];
    RowSet missingTo = from.rowSet(table.rowCount());
    for (int i = 0; i < paired.length; i++) {
      pairedOrigins[i] = origins[paired[i]];
      missingTo.remove(from.rows()[pairedOrigins[i]]);
    }
    RowSet missingFrom = RowSet.none(table.rowCount());
    for (int point = 0; point < origins.length; point++) {
      if (origins[point] == NONE) {
        missingFrom.add(to.rows()[point]);
      }
    }
    return new Intervals(from.select(pairedOrigins), to.select(paired), missingFrom, missingTo);
  }

  private int[] setsOf(Points points) {
    int[] byPoint = new int[points.count()];
    for (int point = 0; point < byPoint.length; point++) {
      byPoint[point] = set(points, point);
    }
    return byPoint;
  }

  private int set(Points points, int point) {
    return sets.byRow()[points.rows()[point]];
  }

  /**
   * Returns the chosen points of each group, in ascending order.
   *
   * @param groups the group of each point; points in {@link #NONE} are never chosen
   */
  private int[] choose(Points points, Choice choice, int[] groups, int groupCount) {
    int[] best = filled(choice == Choice.EACH ? 0 : groupCount);
    int sign = choice == Choice.FIRST ? 1 : -1;
    for (int point = 0; best.length > 0 && point < groups.length; point++) {
      int group = groups[point];
      if (group != NONE
          && (best[group] == NONE || sign * compare(points, point, best[group]) < 0)) {
        best[group] = point;
      }
    }
    int[] chosen = new int[groups.length];
    int count = 0;
    for (int point = 0; point < groups.length; point++) {
      if (groups[point] != NONE && (choice == Choice.EACH || best[groups[point]] == point)) {
        chosen[count++] = point;
      }
    }
    return count == chosen.length ? chosen : Arrays.copyOf(chosen, count);
  }

  private int compare(Points points, int left, int right) {
    int byTime = Long.compare(points.unixNanos()[left], points.unixNanos()[right]);
    return byTime != 0 ? byTime : spanOrder.compare(points.rows()[left], points.rows()[right]);
  }

  /** The first point of each second point. Only sets with several need the tree or a sort. */
  private int[] origins(Points from, Points to) {
    int[] onlyOfSet = filled(sets.count());
    for (int point = 0; point < from.count(); point++) {
      int set = set(from, point);
      onlyOfSet[set] = onlyOfSet[set] == NONE ? point : SEVERAL;
    }
    int[] origins = new int[to.count()];
    boolean isOpen = false;
    for (int point = 0; point < origins.length; point++) {
      origins[point] = onlyOfSet[set(to, point)];
      isOpen |= origins[point] == SEVERAL;
    }
    if (isOpen && !resolveByOwnSpans(from, to, origins) && !resolveByAncestors(from, to, origins)) {
      resolveByTime(from, to, origins);
    }
    return origins;
  }

  /** Returns whether no origin is left {@link #SEVERAL}. */
  private static boolean resolveByOwnSpans(Points from, Points to, int[] origins) {
    boolean isResolved = true;
    int own = 0;
    for (int point = 0; point < origins.length; point++) {
      while (own < from.count() - 1 && from.rows()[own] < to.rows()[point]) {
        own++;
      }
      origins[point] = from.rows()[own] == to.rows()[point] ? own : origins[point];
      isResolved &= origins[point] != SEVERAL;
    }
    return isResolved;
  }

  /** Returns whether no origin is left {@link #SEVERAL}. */
  private boolean resolveByAncestors(Points from, Points to, int[] origins) {
    int[] nearest = nearestAncestors(from);
    boolean isResolved = true;
    for (int point = 0; point < origins.length; point++) {
      int ancestor = nearest[to.rows()[point]];
      origins[point] = ancestor == NONE ? origins[point] : ancestor;
      isResolved &= origins[point] != SEVERAL;
    }
    return isResolved;
  }

  /** For each row: the point of its span, or of the nearest ancestor in its set that has one. */
  private int[] nearestAncestors(Points points) {
    int[] nearest = filled(table.rowCount());
    for (int point = 0; point < points.count(); point++) {
      nearest[points.rows()[point]] = point;
    }
    int[] setOfRow = sets.byRow();
    // Per set: the innermost point on the path to the current span. Per row: that point on entry.
    int[] open = filled(sets.count());
    int[] outer = new int[table.rowCount()];
    table
        .structure()
        .forest()
        .walk(
            row -> {
              outer[row] = open[setOfRow[row]];
              nearest[row] = nearest[row] == NONE ? outer[row] : nearest[row];
              open[setOfRow[row]] = nearest[row];
            },
            row -> open[setOfRow[row]] = outer[row]);
    return nearest;
  }

  private void resolveByTime(Points from, Points to, int[] origins) {
    int[] setOfPoint = setsOf(from);
    int[] sorted =
        IndirectSort.mergesort(
            0,
            from.count(),
            (left, right) ->
                setOfPoint[left] == setOfPoint[right]
                    ? compare(from, left, right)
                    : Integer.compare(setOfPoint[left], setOfPoint[right]));
    for (int point = 0; point < origins.length; point++) {
      if (origins[point] == SEVERAL) {
        int set = set(to, point);
        int later = firstAfter(from, sorted, set, to.unixNanos()[point]);
        boolean hasEarlier = later > 0 && setOfPoint[sorted[later - 1]] == set;
        origins[point] = sorted[hasEarlier ? later - 1 : later];
      }
    }
  }

  /** The position of the first point that is in a later set, or later in the given one. */
  private int firstAfter(Points points, int[] sorted, int set, long unixNanos) {
    int low = 0;
    int high = sorted.length;
    while (low < high) {
      int middle = (low + high) >>> 1;
      int own = set(points, sorted[middle]);
      if (own < set || (own == set && points.unixNanos()[sorted[middle]] <= unixNanos)) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }

  private static int[] filled(int length) {
    int[] points = new int[length];
    Arrays.fill(points, NONE);
    return points;
  }
}
