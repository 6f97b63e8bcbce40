package io.heliograph.logindex.result;

import java.util.List;
import java.util.stream.Stream;

/**
 * Log records and the resources and scopes that they share.
 *
 * @param entries the records, in the requested order
 * @param resources distinct, referred to by number
 * @param scopes distinct, referred to by number
 */
public record LogBatch(
    List<LogResultEntry> entries, List<SharedMessage> resources, List<SharedMessage> scopes) {

  public static final LogBatch EMPTY = new LogBatch(List.of(), List.of(), List.of());

  public LogBatch {
    entries = List.copyOf(entries);
    resources = List.copyOf(resources);
    scopes = List.copyOf(scopes);
  }

  /** The size of the records, resources and scopes as OTLP. */
  public long sizeBytes() {
    return entries.stream().mapToLong(entry -> entry.message().length()).sum()
        + Stream.concat(resources.stream(), scopes.stream())
            .mapToLong(shared -> shared.message().length())
            .sum();
  }
}
