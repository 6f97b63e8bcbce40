package io.heliograph.traceql.syntax;

import java.util.List;
import java.util.Optional;

/** A whole query. Immutable. */
public sealed interface Query {

  /** The query hints after {@code with}. */
  List<Hint> hints();

  /** The value of a hint. */
  default Optional<FieldValue> hint(String name) {
    return hints().stream().filter(hint -> hint.name().equals(name)).map(Hint::value).findFirst();
  }

  /** A hint on how to execute the query. */
  record Hint(String name, FieldValue value) {}

  /** A query that returns spans. */
  record Spans(SpansetExpr expression, List<Hint> hints) implements Query {
    public Spans {
      hints = List.copyOf(hints);
    }
  }

  /** A query that returns series. */
  record Metrics(MetricExpr expression, List<Hint> hints) implements Query {
    public Metrics {
      hints = List.copyOf(hints);
    }
  }
}
