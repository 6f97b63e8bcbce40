package io.heliograph.templates;

/** A function that templates can call. */
public record Function(String name, int argumentsMin, int argumentsMax, Body body) {

  /** No bound on the number of arguments. */
  private static final int ANY_NUMBER = Integer.MAX_VALUE;

  /** Its implementation. */
  @FunctionalInterface
  public interface Body {

    /**
     * The result.
     *
     * @throws RuntimeException if it has none, which ends the template alone
     */
    Object call(Arguments arguments);
  }

  /** A function with a fixed number of arguments. */
  public static Function of(String name, int arguments, Body body) {
    return new Function(name, arguments, arguments, body);
  }

  /** A function with at least so many arguments. */
  public static Function from(String name, int arguments, Body body) {
    return new Function(name, arguments, ANY_NUMBER, body);
  }

  /** Its number of arguments, for messages. */
  String expected() {
    if (argumentsMin == argumentsMax) {
      return "" + argumentsMin;
    }
    return argumentsMax == ANY_NUMBER ? ">= " + argumentsMin : argumentsMin + " to " + argumentsMax;
  }
}
