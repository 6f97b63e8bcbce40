package io.heliograph.query.cache;

/** The store whose changes invalidate a cached result. */
public enum ChangedStore {
  TRACES,
  LOGS,
  METRICS,
  PROFILES
}
