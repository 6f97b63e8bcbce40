package io.heliograph.promql.evaluation;

import java.util.OptionalLong;

/**
 * The time that a selector looks at, by its {@code @} and {@code offset}.
 *
 * @param fixed the same at all steps, if there is one
 * @param offset how long before
 */
public record Reference(OptionalLong fixed, long offset) {
  public long of(long time) {
    return fixed.orElse(time) - offset;
  }

  /** This reference for an expression that is evaluated at the time of another one. */
  public Reference within(Reference outer) {
    return fixed.isPresent() ? this : new Reference(outer.fixed, offset + outer.offset);
  }
}
