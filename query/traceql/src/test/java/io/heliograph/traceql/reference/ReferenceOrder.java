package io.heliograph.traceql.reference;

import io.heliograph.traceql.syntax.FieldValue;
import io.heliograph.traceql.syntax.Printer;
import java.util.Map;

/** Orders series by the first label value in which they differ. */
final class ReferenceOrder {

  private ReferenceOrder() {}

  /**
   * @param left values by name, in the same order as those of {@code right}
   */
  static boolean isBefore(Map<String, FieldValue> left, Map<String, FieldValue> right) {
    for (String name : left.keySet()) {
      FieldValue one = left.get(name);
      FieldValue other = right.get(name);
      if (other != null && !one.equals(other)) {
        return isBefore(one, other);
      }
    }
    return false;
  }

  /** Numbers come before all else. */
  private static boolean isBefore(FieldValue left, FieldValue right) {
    if (left.isNumber() != right.isNumber()) {
      return left.isNumber();
    }
    boolean isDecided = left.isNumber() && left.toDouble() != right.toDouble();
    return isDecided
        ? left.toDouble() < right.toDouble()
        : Printer.print(left).compareTo(Printer.print(right)) < 0;
  }
}
