package io.heliograph.objectstore;

/**
 * Request counts by S3 billing class, and their bytes. Immutable.
 *
 * @param writes PUT and POST requests, including each part of a multipart upload
 * @param lists list requests, one per page
 */
public record RequestCounts(
    long writes, long lists, long reads, long deletes, long writtenBytes, long readBytes) {}
