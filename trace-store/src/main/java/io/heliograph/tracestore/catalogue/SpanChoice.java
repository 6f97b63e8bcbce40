package io.heliograph.tracestore.catalogue;

import io.heliograph.storage.filter.Filter;
import java.util.Optional;

/**
 * Selects the spans to aggregate.
 *
 * @param service the service, or empty for all services
 * @param name the span name, or empty for all names
 * @param filter an additional condition on each span. Precomputed sums are keyed only by operation,
 *     so a filter requires reading the spans
 */
public record SpanChoice(Optional<String> service, Optional<String> name, Filter filter) {

  /** Selects the spans of one service, or all spans if the service is empty. */
  static SpanChoice ofService(Optional<String> service) {
    return new SpanChoice(service, Optional.empty(), Filter.ALL);
  }
}
