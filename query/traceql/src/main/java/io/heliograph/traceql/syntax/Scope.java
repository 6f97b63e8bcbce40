package io.heliograph.traceql.syntax;

import java.util.Locale;

/** The scope of an attribute. */
public enum Scope {
  /** The span, or else its resource. */
  NONE,
  SPAN,
  RESOURCE,
  EVENT,
  LINK,
  INSTRUMENTATION;

  /** How attributes of the scope begin, such as {@code span.}; nothing if there is none. */
  String prefix() {
    return this == NONE ? "" : name().toLowerCase(Locale.ROOT) + ".";
  }

  /** The scope of the attribute at a place of a text, as it is written there. */
  static Scope of(String text, int at) {
    for (Scope scope : values()) {
      if (scope != NONE && text.startsWith(scope.prefix(), at)) {
        return scope;
      }
    }
    return NONE;
  }
}
