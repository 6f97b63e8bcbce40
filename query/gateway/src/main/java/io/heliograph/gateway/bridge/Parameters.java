package io.heliograph.gateway.bridge;

import com.linecorp.armeria.common.QueryParams;
import io.heliograph.query.call.ApiErrors;
import java.util.List;
import java.util.TreeSet;

/** Checks the names of the parameters of a request to the native API. */
public final class Parameters {

  private Parameters() {}

  /**
   * @throws io.grpc.StatusRuntimeException INVALID_ARGUMENT if a parameter is not a known one
   */
  public static void rejectUnknown(QueryParams given, List<String> known) {
    for (String name : given.names()) {
      if (!known.contains(name) && !name.equals(CacheBypass.PARAMETER)) {
        String expected = known.isEmpty() ? "none" : String.join(", ", new TreeSet<>(known));
        throw ApiErrors.invalid(name, "unknown parameter (expected: " + expected + ")");
      }
    }
  }
}
