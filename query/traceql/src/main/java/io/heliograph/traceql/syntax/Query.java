package io.heliograph.traceql.syntax;

import java.util.List;
import java.util.Optional;

/** A whole query. Immutable. */
public sealed interface Query {

  /** The hints after {@code with}: advice on how to answer. */
  List<Hint> hints();

  /** The value of a hint. */
  default Optional<FieldValue> hint(String name) {
    return hints().stream().filter(hint -> hint.name().equals(name)).map(Hint::value).findFirst();
  }

  /** Advice on how to answer. */
  record Hint(String name, FieldValue value) {}

  /** Asks for spans. */
  record Spans(SpansetExpr expression, List<Hint> hints) implements Query {
    public Spans {
      hints = List.copyOf(hints);
    }
  }

  /** Asks for series. */
  record Metrics(MetricExpr expression, List<Hint> hints) implements Query {
    public Metrics {
      hints = List.copyOf(hints);
    }
  }
}
