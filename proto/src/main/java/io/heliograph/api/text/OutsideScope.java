package io.heliograph.api.text;

/** The warning for a request that names a service which the caller's teams do not have. */
public final class OutsideScope {
  private static final String SUFFIX = " is outside your scope, so its data is hidden";

  private OutsideScope() {}

  public static String warning(String service) {
    return "the service " + service + SUFFIX;
  }

  /** A retry gives no more data, so clients do not treat this warning as a failure. */
  public static boolean isWarning(String text) {
    return text.endsWith(SUFFIX);
  }
}
