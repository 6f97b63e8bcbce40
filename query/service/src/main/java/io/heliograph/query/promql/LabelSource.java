package io.heliograph.query.promql;

import io.heliograph.metricstore.index.IndexCost;
import io.heliograph.metricstore.index.PartKind;
import io.heliograph.metricstore.index.SeriesIndex;
import io.heliograph.metricstore.index.TermLookup;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;

/**
 * One of the places in an index from which a label can get its value, such as the resource
 * attribute {@code k8s.pod.name} for {@code k8s_pod_name}. Confined to one thread.
 */
abstract sealed class LabelSource permits AttributeSource, ScopeSource, TargetSource {

  /** The part does not have the label. Unlike an empty value, this lets the next source decide. */
  static final int ABSENT = -1;

  final SeriesIndex index;
  final PartKind kind;
  final ValueIds values;

  LabelSource(SeriesIndex index, PartKind kind, ValueIds values) {
    this.index = index;
    this.kind = kind;
    this.values = values;
  }

  /** The number of a part's value in {@link #values}, or {@link #ABSENT}. */
  abstract int id(int ordinal);

  /** Announces that many calls of {@link #id}. */
  abstract void expect(int calls);

  /** Terms of which each part with one of these values has at least one; empty if unknown. */
  abstract Optional<List<byte[]>> terms(Set<String> texts);

  /** The {@link IndexCost} of {@link #anyValue}, without the postings that its test reads. */
  long scanCost(String prefix) {
    return IndexCost.TERM * index.partCount(kind);
  }

  /**
   * Tests the values with their parts until one passes. A value can occur several times. If a part
   * violates OTLP by repeating a key, it may occur with each of that key's values.
   *
   * @param prefix values that begin differently may be skipped
   */
  boolean anyValue(String prefix, BiPredicate<String, TermLookup.Parts> test) {
    expect(Integer.MAX_VALUE);
    for (int ordinal = 0; ordinal < index.partCount(kind); ordinal++) {
      int part = ordinal;
      int id = id(part);
      if (id != ABSENT && test.test(values.text(id), visitor -> visitor.accept(part))) {
        return true;
      }
    }
    return false;
  }
}
