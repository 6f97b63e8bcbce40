package io.heliograph.traceql.evaluation;

import io.heliograph.storage.page.RowSet;
import io.heliograph.storage.table.LongNumbers;
import io.heliograph.traceql.syntax.Relation;
import io.heliograph.traceql.table.TableView;
import java.util.function.IntConsumer;

/**
 * Evaluates structural operators, in one pass for all traces of a table. Only spans in the same
 * spanset can be related.
 */
final class StructuralOperators {

  private final TableView table;
  private final int[] parents;
  private final Sets sets;

  StructuralOperators(TableView table, Relation relation, Sets sets) {
    this.table = table;
    // A join of pairs cannot see a cycle, so parents and children do not depend on where it is cut.
    this.parents =
        relation == Relation.CHILD || relation == Relation.PARENT
            ? table.spans().parents()
            : table.structure().parents();
    this.sets = sets;
  }

  /** Returns the spans of {@code right} that have the relation to a span of {@code left}. */
  RowSet find(Relation relation, RowSet left, RowSet right) {
    return switch (relation) {
      case CHILD -> right.where(row -> hasParentIn(left, row));
      case PARENT -> parents(left, right);
      case SIBLING -> siblings(left, right);
      case DESCENDANT -> descendants(left, right);
      case ANCESTOR -> ancestors(left, right);
    };
  }

  private int set(int row) {
    return sets.byRow()[row];
  }

  private boolean hasParentIn(RowSet spans, int row) {
    int parent = parents[row];
    return parent >= 0 && parent != row && spans.contains(parent) && set(parent) == set(row);
  }

  private RowSet parents(RowSet left, RowSet right) {
    RowSet found = RowSet.none(parents.length);
    for (int row = left.next(0); row >= 0; row = left.next(row + 1)) {
      if (hasParentIn(right, row)) {
        found.add(parents[row]);
      }
    }
    return found;
  }

  /** Counts the children of each parent that are in {@code left}, by set. */
  private RowSet siblings(RowSet left, RowSet right) {
    LongNumbers families = new LongNumbers();
    int[] counts = new int[left.count() + right.count()];
    for (int row = left.next(0); row >= 0; row = left.next(row + 1)) {
      if (parents[row] >= 0) {
        counts[family(families, row)]++;
      }
    }
    return right.where(row -> {
      int others = left.contains(row) ? 1 : 0;
      return parents[row] >= 0 && counts[family(families, row)] > others;
    });
  }

  private int family(LongNumbers families, int row) {
    return families.number((long) parents[row] << Integer.SIZE | set(row));
  }

  private RowSet descendants(RowSet left, RowSet right) {
    RowSet found = RowSet.none(parents.length);
    // Per set: the number of left-side spans that are ancestors of the current span.
    int[] open = new int[sets.count()];
    IntConsumer enter =
        row -> {
          if (open[set(row)] > 0 && right.contains(row)) {
            found.add(row);
          }
          open[set(row)] += left.contains(row) ? 1 : 0;
        };
    table.structure().forest().walk(enter, row -> open[set(row)] -= left.contains(row) ? 1 : 0);
    return found;
  }

  private RowSet ancestors(RowSet left, RowSet right) {
    RowSet found = RowSet.none(parents.length);
    // Per set: the number of left-side spans visited so far. Per row: that count on entry.
    int[] passed = new int[sets.count()];
    int[] before = new int[parents.length];
    IntConsumer enter =
        row -> {
          passed[set(row)] += left.contains(row) ? 1 : 0;
          before[row] = passed[set(row)];
        };
    IntConsumer leave =
        row -> {
          if (passed[set(row)] > before[row] && right.contains(row)) {
            found.add(row);
          }
        };
    table.structure().forest().walk(enter, leave);
    return found;
  }
}
