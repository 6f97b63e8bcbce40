package io.heliograph.traceql.evaluation;

import com.google.common.primitives.ImmutableIntArray;
import java.util.List;

/**
 * A set of matching spans from one trace. Immutable.
 *
 * @param rows the table rows, sorted by start time; at least one
 * @param labels the grouping values, such as {@code by(name)}, and the compared aggregates, such as
 *     {@code count()}
 */
public record Spanset(ImmutableIntArray rows, List<Label> labels) {
  public Spanset {
    labels = List.copyOf(labels);
  }
}
