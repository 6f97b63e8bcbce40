package io.heliograph.analysis.explain.compare;

import io.heliograph.storage.count.TypedValue;
import java.util.Comparator;

/**
 * Items with the same value of a field, or with numbers in one range, as {@link PackedCounts}.
 * Immutable.
 */
public sealed interface ValueGroup {

  /** Ranges first, then by value. */
  Comparator<ValueGroup> BY_VALUE = ValueGroup::compare;

  long counts();

  /** Items with a value. */
  record Single(TypedValue value, long counts) implements ValueGroup {}

  /** Items with a number from {@code lower} to below {@code upper}. */
  record Range(double lower, double upper, long counts) implements ValueGroup {}

  private static int compare(ValueGroup one, ValueGroup other) {
    return switch (one) {
      case Single single ->
          other instanceof Single second ? single.value().compareTo(second.value()) : 1;
      case Range range ->
          other instanceof Range second ? Double.compare(range.lower(), second.lower()) : -1;
    };
  }
}
