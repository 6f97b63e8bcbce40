package io.heliograph.logql.literal;

/** A predicate on UTF-8 text. Confined to one thread, because it may cache state between calls. */
@FunctionalInterface
public interface TextPredicate {

  /** Tests {@code text[from, to)}. */
  boolean matches(byte[] text, int from, int to);
}
