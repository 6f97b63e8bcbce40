package io.heliograph.query.promql;

import io.heliograph.metricstore.index.MemoizedTest;
import io.heliograph.metricstore.index.PartSet;
import io.heliograph.metricstore.index.TermLookup;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.IntPredicate;
import org.jspecify.annotations.Nullable;

/**
 * A matcher, resolved in one index. Terms give only a superset of its series: a resource with
 * {@code zone="a"} can have points with {@code zone="b"}. So each candidate is also tested.
 * Confined to one thread.
 */
final class LabelCondition implements RequiredParts {

  private final ValueMatcher matcher;
  private final IndexLabels labels;
  private final LabelColumn column;
  private final @Nullable LabelColumn namespace;
  private final IntPredicate isAccepted;

  /** The terms to look up in each source. A source without an entry has to be scanned. */
  private final Map<LabelSource, List<byte[]>> lookups = new HashMap<>();

  private long cost;
  private boolean isCostComplete;

  LabelCondition(ValueMatcher matcher, IndexLabels labels, Function<String, LabelColumn> columns) {
    this.matcher = matcher;
    this.labels = labels;
    this.column = columns.apply(matcher.label());
    this.namespace =
        matcher.namespaceLabel().isEmpty() ? null : columns.apply(matcher.namespaceLabel());
    this.isAccepted =
        new MemoizedTest(id -> {
          labels.step(column.text(id));
          return matcher.test().test("", column.text(id));
        });
    // No term leads to the series that lack a label.
    this.cost =
        matcher.mayMatch("")
            ? Long.MAX_VALUE
            : column.sources().stream().mapToLong(this::plan).sum();
  }

  /** Chooses between lookups and a scan, and returns the cost. */
  private long plan(LabelSource source) {
    Optional<List<byte[]>> terms = matcher.literals().flatMap(source::terms);
    if (terms.isEmpty()) {
      return source.scanCost(matcher.prefix());
    }
    lookups.put(source, terms.get());
    return terms.get().stream().mapToLong(source.index.terms(source.kind)::count).sum();
  }

  @Override
  public long cost() {
    return cost;
  }

  @Override
  public boolean completeCost(long costMax) {
    if (isCostComplete) {
      return false;
    }
    for (LabelSource source : column.sources()) {
      if (!lookups.containsKey(source)) {
        scan(source, parts -> cost += parts.count(), () -> cost >= costMax);
      }
    }
    isCostComplete = true;
    return true;
  }

  @Override
  public PartSet find() {
    PartSet found = new PartSet(labels.index());
    for (LabelSource source : column.sources()) {
      IntConsumer add = part -> found.add(source.kind, part);
      List<byte[]> terms = lookups.get(source);
      if (terms == null) {
        scan(source, parts -> parts.forEach(add), () -> false);
      } else {
        terms.forEach(term -> source.index.terms(source.kind).find(term, add));
      }
    }
    return found;
  }

  /** Visits the postings of the matching values. */
  private void scan(LabelSource source, Consumer<TermLookup.Parts> visitor, BooleanSupplier stops) {
    var _ =
        source.anyValue(
            matcher.prefix(),
            (value, parts) -> {
              labels.step(value);
              if (matcher.mayMatch(value)) {
                visitor.accept(parts);
              }
              return stops.getAsBoolean();
            });
  }

  /** Announces that many tests. */
  void expect(int tests) {
    column.expect(tests);
  }

  boolean matches(int series) {
    int id = column.id(series);
    return namespace == null
        ? isAccepted.test(id)
        : matchesQualified(namespace.text(namespace.id(series)), id);
  }

  /** Tests a resource, given the columns of {@code target_info}. */
  boolean matchesResource(int ordinal) {
    int id = column.idOfResource(ordinal);
    return namespace == null
        ? isAccepted.test(id)
        : matchesQualified(namespace.text(namespace.idOfResource(ordinal)), id);
  }

  private boolean matchesQualified(String qualifier, int id) {
    labels.step(qualifier + column.text(id));
    return matcher.test().test(qualifier, column.text(id));
  }
}
