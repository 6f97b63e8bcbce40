package io.heliograph.api.text;

/** The warning for a request that names a service which the caller's teams do not have. */
public final class OutsideScope {
  private static final String SUFFIX = " is outside your scope, so its data is hidden";
  private static final String FILTER_SUFFIX =
      " is outside the selected namespace or team; clear the filter to see its data";

  private OutsideScope() {}

  public static String warning(String service) {
    return "the service " + service + SUFFIX;
  }

  /** For a service that the caller may read, but has filtered out. */
  public static String filterWarning(String service) {
    return "the service " + service + FILTER_SUFFIX;
  }
}
