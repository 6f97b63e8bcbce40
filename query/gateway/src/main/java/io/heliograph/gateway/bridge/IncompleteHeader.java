package io.heliograph.gateway.bridge;

import com.linecorp.armeria.common.HttpHeaders;
import java.util.Collection;

/** Says what an answer lacks whose own form, which is another system's, has no place for it. */
public final class IncompleteHeader {

  public static final String NAME = "x-heliograph-incomplete";

  private IncompleteHeader() {}

  /**
   * The header or trailer of an answer, none if it is complete.
   *
   * @param warnings what it lacks, a sentence each
   */
  public static HttpHeaders of(Collection<String> warnings) {
    return warnings.isEmpty()
        ? HttpHeaders.of()
        : HttpHeaders.of(NAME, String.join("; ", warnings).replaceAll("[^ -~]", "?"));
  }
}
