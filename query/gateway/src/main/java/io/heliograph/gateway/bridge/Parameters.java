package io.heliograph.gateway.bridge;

import com.linecorp.armeria.common.QueryParams;
import io.heliograph.api.v1.TimeRange;
import io.heliograph.query.call.ApiErrors;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * The query parameters of one request. Reading a parameter marks it as known, and {@link
 * #rejectOthers()} rejects the rest. Confined to one thread.
 *
 * <p>An invalid parameter causes an INVALID_ARGUMENT that names it.
 */
public final class Parameters {

  private final QueryParams parameters;
  private final Set<String> known = new TreeSet<>();

  public Parameters(QueryParams parameters) {
    this.parameters = parameters;
  }

  /** Empty if absent. */
  public String text(String name) {
    known.add(name);
    return parameters.get(name, "");
  }

  public List<String> texts(String name) {
    known.add(name);
    return parameters.getAll(name);
  }

  public boolean flag(String name) {
    return switch (text(name)) {
      case "true" -> true;
      case "", "false" -> false;
      case String other ->
          throw ApiErrors.invalid(name, "'" + other + "' (expected: true or false)");
    };
  }

  /** A uint64; 0 if absent. */
  public long number(String name) {
    String text = text(name);
    try {
      return text.isEmpty() ? 0 : Long.parseUnsignedLong(text);
    } catch (NumberFormatException e) {
      throw invalidNumber(name, text);
    }
  }

  /** A uint32; 0 if absent. */
  public int count(String name) {
    String text = text(name);
    try {
      return text.isEmpty() ? 0 : Integer.parseUnsignedInt(text);
    } catch (NumberFormatException e) {
      throw invalidNumber(name, text);
    }
  }

  private static RuntimeException invalidNumber(String name, String text) {
    return ApiErrors.invalid(name, "'" + text + "' (expected: a whole number)");
  }

  /** The time range from {@code start} to {@code end}. */
  public TimeRange range() {
    return TimeRange.newBuilder()
        .setStartUnixNano(number("start"))
        .setEndUnixNano(number("end"))
        .build();
  }

  /**
   * @throws io.grpc.StatusRuntimeException INVALID_ARGUMENT if the request has a parameter that was
   *     not read
   */
  public void rejectOthers() {
    for (String name : parameters.names()) {
      if (!known.contains(name) && !name.equals(CacheBypass.PARAMETER)) {
        throw ApiErrors.invalid(
            name,
            "unknown parameter (expected: "
                + (known.isEmpty() ? "none" : String.join(", ", known))
                + ")");
      }
    }
  }
}
