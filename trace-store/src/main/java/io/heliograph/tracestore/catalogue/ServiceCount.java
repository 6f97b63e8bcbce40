package io.heliograph.tracestore.catalogue;

/**
 * Span counts of a service.
 *
 * @param name value of {@code service.name}; {@code unknown_service} where none was sent
 * @param errorCount spans with status error
 */
public record ServiceCount(String name, long spanCount, long errorCount) {

  ServiceCount plus(ServiceCount other) {
    return new ServiceCount(name, spanCount + other.spanCount, errorCount + other.errorCount);
  }
}
