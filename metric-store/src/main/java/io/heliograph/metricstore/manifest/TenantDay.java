package io.heliograph.metricstore.manifest;

/**
 * One day of a tenant's points. Its sealed blocks are merged only with each other.
 *
 * @param beginUnixNanos midnight, UTC
 */
public record TenantDay(String tenant, long beginUnixNanos) {}
