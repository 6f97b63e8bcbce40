package io.heliograph.detection;

import java.util.Comparator;

/**
 * The unit that is modelled: the spans of one service with the same name and kind.
 *
 * @param kind as in the span metrics, such as {@code SPAN_KIND_SERVER}; empty if unknown
 */
public record Operation(String service, String name, String kind) implements Comparable<Operation> {

  /** A placeholder that belongs to no service. */
  public static final Operation NONE = new Operation("", "", "");

  private static final Comparator<Operation> ORDER =
      Comparator.comparing(Operation::service)
          .thenComparing(Operation::name)
          .thenComparing(Operation::kind);

  @Override
  public int compareTo(Operation other) {
    return ORDER.compare(this, other);
  }
}
