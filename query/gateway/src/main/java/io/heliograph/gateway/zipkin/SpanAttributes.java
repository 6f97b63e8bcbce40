package io.heliograph.gateway.zipkin;

import io.heliograph.wire.zipkin.ZipkinKeys;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.common.v1.KeyValue;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A span's attributes. Those that map to Zipkin fields are removed, and the rest become tags.
 * Confined to one thread.
 *
 * <p>If an attribute exists under a field's key prefixed with {@value ZipkinKeys#OWN}, it holds the
 * field's value, and the unprefixed key is a tag.
 */
final class SpanAttributes {

  private static final int PORT_MAX = 0xFFFF;

  private final Map<String, AnyValue> left = new LinkedHashMap<>();

  SpanAttributes(List<KeyValue> attributes) {
    attributes.forEach(attribute -> left.put(attribute.getKey(), attribute.getValue()));
  }

  Map<String, AnyValue> left() {
    return left;
  }

  /** An attribute's string value; empty if it is absent or not a string. */
  String text(String key) {
    AnyValue value = left.get(key);
    return value == null ? "" : value.getStringValue();
  }

  boolean hasText(String key) {
    AnyValue value = left.get(key);
    return value != null && value.hasStringValue();
  }

  /** Removes a flag and returns whether it was present. */
  boolean takeFlag(String key) {
    return left.remove(key) != null;
  }

  /** Removes and returns a string; empty if it is absent or invalid. */
  String takeText(String key, Predicate<String> isValid) {
    AnyValue value =
        take(key, found -> found.hasStringValue() && isValid.test(found.getStringValue()));
    return value == null ? "" : value.getStringValue();
  }

  /** Removes and returns a port; 0 if it is absent or invalid. */
  int takePort(String key) {
    AnyValue value = take(key, found -> found.getIntValue() > 0 && found.getIntValue() <= PORT_MAX);
    return value == null ? 0 : (int) value.getIntValue();
  }

  private @Nullable AnyValue take(String key, Predicate<AnyValue> isValid) {
    AnyValue own = left.remove(ZipkinKeys.OWN + key);
    if (own != null) {
      return own;
    }
    AnyValue value = left.get(key);
    return value != null && isValid.test(value) ? left.remove(key) : null;
  }
}
