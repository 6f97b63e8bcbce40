package io.heliograph.wire.trace;

import io.heliograph.wire.Convention;
import java.util.List;

/** The resource attributes that name a deployment environment. */
public final class EnvironmentKeys {

  /** The label of span metrics. It stays if the conventions rename the attribute. */
  public static final String NAME = "deployment.environment.name";

  /** All keys. The first one with a non-empty string value names the environment. */
  public static final List<String> ALL = Convention.ENVIRONMENT.keys();

  private EnvironmentKeys() {}

  /** A TraceQL condition for the spans that have an environment under any key. */
  public static String traceql(String quotedName) {
    return String.join(
        " || ", ALL.stream().map(key -> "resource." + key + " = " + quotedName).toList());
  }
}
