package io.heliograph.logql.literal;

/** A condition on UTF-8 text. Confined to one thread, because it may learn from what it reads. */
@FunctionalInterface
public interface TextPredicate {

  /** Whether {@code text[from, to)} meets it. */
  boolean matches(byte[] text, int from, int to);
}
