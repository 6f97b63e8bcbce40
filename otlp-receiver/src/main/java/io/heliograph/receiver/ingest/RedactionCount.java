package io.heliograph.receiver.ingest;

/**
 * How often a rule has acted on a tenant's data since the server started.
 *
 * @param action {@code drop}, {@code mask} or {@code hash}
 * @param count the number of attributes or matches in strings
 */
public record RedactionCount(String rule, String action, long count) {}
