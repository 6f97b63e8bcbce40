package io.heliograph.wire;

/**
 * Visits the origins of a request's items: each resource, then each of its scopes. Both are visited
 * even if they were not sent or contain no items.
 */
public interface OriginVisitor {

  /** A ResourceSpans, ResourceLogs or ResourceMetrics begins. */
  default void resource(ResourceView resource) {}

  /** A ScopeSpans, ScopeLogs or ScopeMetrics begins. */
  default void scope(ScopeView scope) {}
}
