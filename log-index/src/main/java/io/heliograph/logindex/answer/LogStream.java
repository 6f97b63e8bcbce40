package io.heliograph.logindex.answer;

/**
 * Totals for the records of one resource.
 *
 * @param resource the resource
 * @param records number of records
 * @param bodyBytes total size of their bodies as sent
 */
public record LogStream(SharedMessage resource, long records, long bodyBytes) {}
