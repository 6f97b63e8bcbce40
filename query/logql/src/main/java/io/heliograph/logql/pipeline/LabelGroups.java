package io.heliograph.logql.pipeline;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.logql.page.LabelColumn;
import io.heliograph.logql.page.LinePage;
import io.heliograph.logql.page.StoredLabels;
import io.heliograph.logql.syntax.LogQuery;
import io.heliograph.logql.syntax.Stage;
import io.heliograph.promql.series.Labels;
import io.heliograph.storage.aggregate.GroupNumbers;
import io.heliograph.storage.budget.Reservation;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.page.BytesDictionary;
import io.heliograph.storage.page.RowSet;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.IntUnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Groups the rows of pages by the dictionary codes of some stored labels, and computes a result
 * once per group. Results are reused across pages. Confined to one thread.
 *
 * @param <T> the result of a combination of label values
 */
final class LabelGroups<T> {

  private static final int CACHE_BYTES_MAX = 8 << 20;

  /** Estimated memory of a cached result, besides its label values. */
  private static final int ENTRY_BYTES = 250;

  /** The labels to group by; all if empty. */
  private final Optional<List<String>> names;

  /** The labels that a page provides only by name. */
  private final List<String> attributeLabels;

  private final Function<StoredLabels, T> compute;
  private final Reservation memory;

  /**
   * The keys of the cache: the stream's value and the metadata value of each name. With thousands
   * of values per page, a map of lists of strings would spend most time waiting for memory.
   */
  private final BytesDictionary keys = new BytesDictionary();

  private final List<T> cachedResults = new ArrayList<>();
  private final ByteOutput key = new ByteOutput(64);

  private long cacheBytes;

  private final GroupNumbers groups = new GroupNumbers();

  /**
   * @param compute receives at least the labels in {@code names}
   */
  LabelGroups(
      LogQuery query,
      Optional<Set<String>> names,
      Function<StoredLabels, T> compute,
      SearchBudget budget) {
    this.attributeLabels = query.attributeLabels();
    this.names = names.map(List::copyOf);
    this.compute = compute;
    this.memory = new Reservation(budget);
  }

  /** The groups of one page, valid until the next page. */
  static final class Groups<T> {

    final GroupNumbers numbers;
    private final IntFunction<T> resultOfGroup;
    private final List<@Nullable T> results;

    private Groups(GroupNumbers numbers, IntFunction<T> resultOfGroup) {
      this.numbers = numbers;
      this.resultOfGroup = resultOfGroup;
      this.results = new ArrayList<>(Collections.<@Nullable T>nCopies(numbers.limit(), null));
    }

    /** The result of a group that has rows, computed on first use. */
    T result(int group) {
      T result = results.get(group);
      if (result == null) {
        result = resultOfGroup.apply(group);
        results.set(group, result);
      }
      return result;
    }

    /** The result for the selected row with this rank. */
    T resultAt(int rank) {
      return result(numbers.groups()[rank]);
    }
  }

  Groups<T> of(LinePage page, RowSet rows) {
    return of(page, rows, page::metadataLabel);
  }

  /**
   * @param metadata replaces {@link LinePage#metadataLabel}, unless the groups are by all labels
   */
  Groups<T> of(LinePage page, RowSet rows, Function<String, LabelColumn> metadata) {
    groups.select(rows);
    if (names.isEmpty()) {
      return byAllLabels(page);
    }
    List<LabelColumn> columns = columns(page, metadata, names.get(), rows.size());
    IntUnaryOperator[] codes = new IntUnaryOperator[columns.size()];
    for (int i = 0; i < codes.length; i++) {
      codes[i] = columns.get(i).split(groups);
    }
    return new Groups<>(groups, group -> result(columns, codes, group));
  }

  private Groups<T> byAllLabels(LinePage page) {
    page.splitByAllLabels(groups);
    for (String name : attributeLabels) {
      var _ = page.metadataLabel(name).split(groups);
    }
    IntFunction<Labels> attributes = LabelColumn.byRow(attributeLabels, page::metadataLabel);
    return new Groups<>(
        groups,
        group -> {
          int row = groups.firstRow(group);
          StoredLabels stored = page.labels(row);
          return compute.apply(
              attributeLabels.isEmpty()
                  ? stored
                  : new StoredLabels(
                      stored.stream(), stored.metadata().with(attributes.apply(row))));
        });
  }

  /** The stream's column and the metadata column of each name. */
  private static List<LabelColumn> columns(
      LinePage page, Function<String, LabelColumn> metadata, List<String> names, int rowCount) {
    List<LabelColumn> columns = new ArrayList<>();
    for (String name : names) {
      LabelColumn stream = page.streamLabel(name);
      boolean isHidden = stream.isComplete() && !names.contains(name + Stage.SUFFIX);
      columns.add(stream);
      columns.add(isHidden ? LabelColumn.absent(rowCount) : metadata.apply(name));
    }
    return columns;
  }

  private T result(List<LabelColumn> columns, IntUnaryOperator[] codes, int group) {
    List<String> values = new ArrayList<>(columns.size());
    key.clear();
    for (int i = 0; i < codes.length; i++) {
      values.add(columns.get(i).text(codes[i].applyAsInt(group)));
      key.byteString(values.getLast().getBytes(UTF_8));
    }
    int cached = keys.find(key.array(), 0, key.length());
    if (cached >= 0) {
      return cachedResults.get(cached);
    }
    T result = compute.apply(new StoredLabels(labels(values, 0), labels(values, 1)));
    cache(result);
    return result;
  }

  /** The labels of every second value, beginning with {@code first}. */
  private Labels labels(List<String> values, int first) {
    Labels labels = Labels.EMPTY;
    for (int i = first; i < values.size(); i += 2) {
      if (!values.get(i).isEmpty()) {
        labels = labels.with(Labels.of(names.orElseThrow().get(i / 2), values.get(i)));
      }
    }
    return labels;
  }

  private void cache(T result) {
    if (cacheBytes > CACHE_BYTES_MAX) {
      keys.clear();
      cachedResults.clear();
      cacheBytes = 0;
    }
    cacheBytes += ENTRY_BYTES + key.length();
    memory.growTo(cacheBytes);
    var _ = keys.add(key.array(), 0, key.length());
    cachedResults.add(result);
  }
}
