package io.heliograph.logindex.result;

import java.util.Comparator;

/**
 * Totals for the records of one resource.
 *
 * @param resource the resource
 * @param records number of records
 * @param bodyBytes total size of their bodies as sent
 */
public record LogStream(SharedMessage resource, long records, long bodyBytes) {

  /** Orders by descending number of records, then by resource. */
  public static final Comparator<LogStream> ORDER =
      Comparator.comparingLong(LogStream::records)
          .reversed()
          .thenComparing(stream -> stream.resource.message())
          .thenComparing(stream -> stream.resource.schemaUrl());

  /** Adds the totals of other records of the same resource. */
  public LogStream plus(LogStream other) {
    return new LogStream(resource, records + other.records, bodyBytes + other.bodyBytes);
  }
}
