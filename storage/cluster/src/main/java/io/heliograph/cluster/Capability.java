package io.heliograph.cluster;

/**
 * A feature that a cluster may use only once its servers support it.
 *
 * <p>Replicas apply the same log. If one of them ignored a new kind of frame during a rolling
 * upgrade, its data would differ from that of the others. So each server lists its capabilities in
 * its heartbeats, and a feature waits until {@link Membership#othersWithout} finds no server.
 *
 * <p>To add a capability, give it the next code, and a row in {@code docs/format/cluster.md}. A
 * code is never reused.
 */
public enum Capability {
  /** Reads the shard map. */
  SHARDS(1),
  /** Skips a retried request by its digest. */
  REQUEST_DIGESTS(2),
  /** Applies the decisions of retention rules. */
  RETENTION_RULES(3),
  /** Applies such a decision if it contains LogQL. */
  LOGQL_RETENTION_RULES(4),
  /** Reads a shard map with discarded shards. */
  DISCARDED_SHARDS(5),
  /** Gives all lanes only to busy tenants. */
  BUSY_TENANT_LANES(6),
  /** Restricts a retention rule for series to a team's scope. */
  SCOPED_SERIES_RULES(7),
  /** Announces the samples of Prometheus replicas that it stores. */
  SAMPLE_ANNOUNCEMENTS(8),
  /** Reads teams with pods, hosts or namespace patterns. */
  TEAM_DETAILS(9),
  /** Reads metric blocks of version 4. */
  PAGED_METRIC_BLOCKS(10),
  /** Finds the words after escapes, and the fields of FIX messages. */
  ESCAPED_WORDS(11),

  /** Applies deletions of spans to the recorded activity of services. */
  SERVICE_ACTIVITY(12),

  /** Has separate limits for the documents that servers write. */
  DOCUMENT_QUOTAS(13),

  /** Evaluates rules with the TraceQL hint {@code extrapolate=true}. */
  WEIGHTED_RULES(14),
  /** Applies deletions of versions 3 and 4, which ignore stored levels and can ignore escapes. */
  EXACT_DELETIONS(15),

  /** Deletes and thins log records by the text in bytes, escaped letters and trace IDs in lines. */
  EXTENDED_TEXT_RULES(16),
  /** Reads frames with profiles. */
  PROFILES(17),
  /** Reads admitted frames of points, and keeps their series beyond the limits. */
  ADMITTED_POINTS(18),
  /** Masks the quotes that a deletion of data points lists. */
  ERASED_QUOTES(19);

  private final int code;

  Capability(int code) {
    this.code = code;
  }

  int code() {
    return code;
  }

  /** Whether a receiver, which stores only documents, may lack it without blocking the feature. */
  boolean exemptsReceivers() {
    return this == BUSY_TENANT_LANES
        || this == SCOPED_SERIES_RULES
        || this == PAGED_METRIC_BLOCKS
        || this == ESCAPED_WORDS
        || this == WEIGHTED_RULES
        || this == EXACT_DELETIONS
        || this == EXTENDED_TEXT_RULES
        || this == ADMITTED_POINTS;
  }
}
