package io.heliograph.traceql.syntax;

import java.util.Locale;

/** The scope of an attribute. */
public enum Scope {
  /** Unscoped: the span's attribute, or else its resource's. */
  NONE,
  SPAN,
  RESOURCE,
  EVENT,
  LINK,
  INSTRUMENTATION;

  /** The prefix of attributes in this scope, such as {@code span.}; empty if unscoped. */
  String prefix() {
    return this == NONE ? "" : name().toLowerCase(Locale.ROOT) + ".";
  }

  /** Returns the scope whose prefix occurs at an index of a string, or the unscoped value. */
  static Scope of(String text, int at) {
    for (Scope scope : values()) {
      if (scope != NONE && text.startsWith(scope.prefix(), at)) {
        return scope;
      }
    }
    return NONE;
  }
}
