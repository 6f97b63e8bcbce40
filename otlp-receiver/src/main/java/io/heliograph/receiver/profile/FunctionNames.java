package io.heliograph.receiver.profile;

import io.heliograph.base.profile.wire.Budget;
import io.heliograph.base.profile.wire.Limit;
import io.heliograph.exceptions.Symbols;
import java.util.regex.Pattern;

/** Gives a function the same name in every process. */
final class FunctionNames {
  /** The name of a frame that has neither a symbol nor a file. */
  static final String UNKNOWN = "[unknown]";

  static final int LENGTH_MAX = 4_096;

  /**
   * The JVM numbers the classes that it generates, as in {@code Gateway$$Lambda$17/0x00007f10.run}.
   * With these numbers, no stack through a lambda would match between two pods.
   */
  private static final Pattern CLASS_NUMBERS =
      Pattern.compile(
          "[./+_]0x\\p{XDigit}{8,16}+(?:\\.\\d++)?(?=\\.)|(?<=\\$\\$Lambda)\\$\\d++(?:[./]\\d++(?=\\.))?");

  private FunctionNames() {}

  /** Long names are C++ templates. Comparing them for each frame would be slow. */
  static String shortened(String name) {
    return name.length() <= LENGTH_MAX ? name : name.substring(0, LENGTH_MAX - 3) + "...";
  }

  /** A mangled name of 70 bytes can stand for 3,000, so the growth counts against the budget. */
  static String stable(String name, Budget budget) {
    String stable = shortened(withoutEncoding(name));
    budget.spend(Limit.TEXT_BYTES, Math.max(0, stable.length() - name.length()));
    return stable;
  }

  private static String withoutEncoding(String name) {
    if (name.startsWith("_Z") || name.startsWith("_R")) {
      return Symbols.readable(name);
    }
    return name.contains("0x") || name.contains("$$")
        ? CLASS_NUMBERS.matcher(name).replaceAll("")
        : name;
  }
}
