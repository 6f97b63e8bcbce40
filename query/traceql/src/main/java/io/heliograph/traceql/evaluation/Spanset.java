package io.heliograph.traceql.evaluation;

import com.google.common.primitives.ImmutableIntArray;
import java.util.List;

/**
 * Spans of a trace that were found together. Immutable.
 *
 * @param rows of the table, in the order of their starts; at least one
 * @param labels their grouping values, named such as {@code by(name)}, and the compared aggregates,
 *     such as {@code count()}
 */
public record Spanset(ImmutableIntArray rows, List<Label> labels) {
  public Spanset {
    labels = List.copyOf(labels);
  }
}
