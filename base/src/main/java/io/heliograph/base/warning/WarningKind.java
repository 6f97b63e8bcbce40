package io.heliograph.base.warning;

/**
 * The cause of a {@link Warning}. The API has an enum with the same names, and shards send these
 * names, so they never change.
 */
public enum WarningKind {
  /** No more specific kind applies. A later release may give such a warning its own kind. */
  OTHER,
  /**
   * The read stopped early: it exceeded a limit on time, bytes, rows or memory, or was cancelled.
   */
  QUERY_LIMIT,
  /** The short exact attempt before an estimate stopped early, and no sample replaced it. */
  ATTEMPT_ENDED,
  /** An item was omitted because it exceeds the memory limit. The read continued after it. */
  ITEM_TOO_LARGE,
  /** Traces may lack spans that start long before or after the counted ones. */
  DISTANT_SPANS,
  /** Counts are estimated from a sample. */
  SAMPLED,
  /** A sample is smaller than usual, because reading it took too long. */
  SAMPLE_REDUCED,
  /** Exact percentiles were requested, but the result has estimates. */
  INEXACT_PERCENTILES,
  /** Stored data is corrupt, or the object store did not return it. */
  UNREADABLE,
  /** The result lacks the data of a shard. */
  SHARD_UNAVAILABLE,
  /** The ingest log lost requests before a store applied them. A retry cannot return their data. */
  DATA_LOST,
  /** A store failed to apply a request, and has kept it for a later release. */
  DEAD_LETTERED,
  /** Data was dropped or merged at ingestion, for example at a cardinality limit. */
  INGEST_LIMIT,
  /** Retention rules have removed items. The result covers all stored data. */
  THINNED,
  /** The request names a service that the caller's scope or filter hides. */
  OUTSIDE_SCOPE,
  /** A warning annotation of PromQL or LogQL: all data was read, but the query may not suit it. */
  ANNOTATION;

  /** The kind with a name; {@link #OTHER} for one that only a later release knows. */
  public static WarningKind named(String name) {
    for (WarningKind kind : values()) {
      if (kind.name().equals(name)) {
        return kind;
      }
    }
    return OTHER;
  }

  public Warning warning(String text) {
    return new Warning(this, text);
  }

  /** Whether a warning has this kind. */
  public boolean matches(Warning warning) {
    return warning.kind() == this;
  }
}
