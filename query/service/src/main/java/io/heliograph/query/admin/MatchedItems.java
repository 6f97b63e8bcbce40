package io.heliograph.query.admin;

import com.google.common.primitives.Ints;
import io.heliograph.api.v1.DeletionExample;
import io.heliograph.api.v1.DeletionMatches;
import io.heliograph.storage.page.LongColumn;
import io.heliograph.storage.page.RowSet;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.IntFunction;
import java.util.function.Supplier;

/** Counts the items that match a deletion, and keeps the newest as examples. Thread-safe. */
final class MatchedItems {

  private static final int EXAMPLES = 5;

  /** Ties are broken by content, so that examples do not depend on the order of pages or shards. */
  private static final Comparator<DeletionExample> NEWEST_FIRST =
      Comparator.comparingLong(DeletionExample::getTimeUnixNano)
          .reversed()
          .thenComparing(DeletionExample::getService)
          .thenComparing(DeletionExample::getText);

  private final List<DeletionExample> examples = new ArrayList<>();
  private long count;

  /** Adds rows of a page. Only those that can be among the newest are described. */
  void add(RowSet rows, LongColumn times, IntFunction<DeletionExample> describe) {
    for (int row : Ints.asList(rows.toArray()).reversed()) {
      add(1, times.at(row), () -> describe.apply(row));
    }
  }

  synchronized void add(long items, long unixNanos, Supplier<DeletionExample> example) {
    count += items;
    if (examples.size() < EXAMPLES || unixNanos >= examples.getLast().getTimeUnixNano()) {
      keep(example.get());
    }
  }

  synchronized void add(DeletionMatches ofShard) {
    count += ofShard.getCount();
    ofShard.getExamplesList().forEach(this::keep);
  }

  private void keep(DeletionExample example) {
    examples.add(example);
    examples.sort(NEWEST_FIRST);
    if (examples.size() > EXAMPLES) {
      examples.removeLast();
    }
  }

  synchronized DeletionMatches toMessage() {
    return DeletionMatches.newBuilder().setCount(count).addAllExamples(examples).build();
  }
}
