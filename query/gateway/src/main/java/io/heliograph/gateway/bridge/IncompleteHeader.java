package io.heliograph.gateway.bridge;

import com.linecorp.armeria.common.HttpHeaders;
import java.util.Collection;

/** Flags an incomplete result in a header, for compatible APIs that have no field for warnings. */
public final class IncompleteHeader {

  public static final String NAME = "x-heliograph-incomplete";

  private IncompleteHeader() {}

  /**
   * Returns the header or trailer; empty if the result is complete.
   *
   * @param warnings one sentence per reason that the result is incomplete
   */
  public static HttpHeaders of(Collection<String> warnings) {
    return warnings.isEmpty()
        ? HttpHeaders.of()
        : HttpHeaders.of(NAME, String.join("; ", warnings).replaceAll("[^ -~]", "?"));
  }
}
