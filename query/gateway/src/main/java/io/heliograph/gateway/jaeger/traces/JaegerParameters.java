package io.heliograph.gateway.jaeger.traces;

import com.linecorp.armeria.common.QueryParams;
import io.heliograph.query.call.ApiErrors;
import io.heliograph.syntax.GoDuration;
import io.opentelemetry.proto.common.v1.AnyValue;
import java.time.DateTimeException;
import java.time.OffsetDateTime;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.exc.StreamReadException;
import tools.jackson.core.json.JsonFactory;

/**
 * Parses request parameters in Jaeger's formats. If a parameter has several names, the first one
 * present wins. Empty parameters count as absent, and unknown ones are ignored. Immutable.
 *
 * <p>An invalid parameter causes an INVALID_ARGUMENT that names it.
 *
 * @param path the path parameters
 */
public record JaegerParameters(QueryParams given, Map<String, String> path) {

  private static final JsonFactory JSON = new JsonFactory();

  /** Empty if absent. */
  public String text(String... names) {
    for (String name : names) {
      String text = given.get(name, "");
      if (!text.isEmpty()) {
        return text;
      }
    }
    return "";
  }

  /** The value of a path variable. */
  public String inPath(String variable) {
    return path.getOrDefault(variable, "");
  }

  public List<String> texts(String name) {
    return given.getAll(name);
  }

  public boolean flag(String name) {
    return switch (text(name)) {
      case "true", "1" -> true;
      case "", "false", "0" -> false;
      case String other -> throw ApiErrors.invalid(name, "'" + other + "' (expected: true, false)");
    };
  }

  /** 0 if absent. */
  public int count(String... names) {
    return Math.clamp(number(names).orElse(0L), Integer.MIN_VALUE, Integer.MAX_VALUE);
  }

  private Optional<Long> number(String... names) {
    String text = text(names);
    try {
      return text.isEmpty() ? Optional.empty() : Optional.of(Long.parseLong(text));
    } catch (NumberFormatException e) {
      throw ApiErrors.invalid(names[0], "'" + text + "' (expected: a whole number)");
    }
  }

  /** A number of units, such as microseconds, in nanoseconds. */
  public Optional<Long> nanos(String name, long unitNanos) {
    return number(name)
        .map(units -> Math.clamp(units, -Long.MAX_VALUE / unitNanos, Long.MAX_VALUE / unitNanos))
        .map(units -> units * unitNanos);
  }

  /** Parses an RFC 3339 timestamp to Unix nanoseconds. */
  private Optional<Long> time(String... names) {
    String text = text(names);
    try {
      // Grafana does not escape the plus sign of an offset, so it is decoded as a space.
      return text.isEmpty()
          ? Optional.empty()
          : Optional.of(Nanoseconds.of(OffsetDateTime.parse(text.replace(' ', '+')).toInstant()));
    } catch (DateTimeException e) {
      throw ApiErrors.invalid(
          names[0], "'" + text + "' (expected: a time such as 2026-10-01T12:00:00Z)");
    }
  }

  /** Parses a required timestamp to Unix nanoseconds. */
  public long requiredTime(String... names) {
    return time(names).orElseThrow(() -> ApiErrors.invalid(names[0], "missing (expected: a time)"));
  }

  /** Parses a duration such as 1.5s or 1h30m to nanoseconds; 0 if absent. */
  public long duration(String... names) {
    String text = text(names);
    return text.isEmpty()
        ? 0
        : GoDuration.clamped(text)
            .orElseThrow(() ->
                ApiErrors.invalid(names[0], "'" + text + "' (expected: a duration such as 1.5s)"));
  }

  /** Parses attributes from a JSON object of strings. */
  public Map<String, AnyValue> attributes(String name) {
    Map<String, AnyValue> attributes = new HashMap<>();
    for (String text : texts(name)) {
      if (!text.isEmpty()) {
        attributes.putAll(object(name, text));
      }
    }
    return attributes;
  }

  private static Map<String, AnyValue> object(String name, String text) {
    try (JsonParser json = JSON.createParser(ObjectReadContext.empty(), text)) {
      return object(json);
    } catch (JacksonException e) {
      throw ApiErrors.invalid(name, "'" + text + "' (expected: a JSON object with string values)");
    }
  }

  private static Map<String, AnyValue> object(JsonParser json) {
    if (json.nextToken() != JsonToken.START_OBJECT) {
      throw new StreamReadException(json, "not an object");
    }
    Map<String, AnyValue> members = new HashMap<>();
    while (json.nextToken() == JsonToken.PROPERTY_NAME) {
      String key = json.currentName();
      if (!json.nextToken().isScalarValue()) {
        throw new StreamReadException(json, "not a string");
      }
      members.put(key, AnyValue.newBuilder().setStringValue(json.getString()).build());
    }
    return members;
  }
}
