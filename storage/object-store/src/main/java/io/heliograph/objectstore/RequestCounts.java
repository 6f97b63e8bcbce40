package io.heliograph.objectstore;

/**
 * Requests, in the classes by which S3 is billed, and their bytes. Immutable.
 *
 * @param writes PUT and POST, each part of a large object too
 * @param lists a request for each page
 */
public record RequestCounts(
    long writes, long lists, long reads, long deletes, long writtenBytes, long readBytes) {}
