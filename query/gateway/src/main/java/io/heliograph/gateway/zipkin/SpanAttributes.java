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
 * The attributes of a span, of which a Zipkin span's fields are taken away, so that its tags are
 * left. Confined to one thread.
 *
 * <p>A field's value is in the attribute with {@value ZipkinKeys#OWN} before its key if that is
 * there: its key then belongs to a tag.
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

  /** The text of an attribute; empty if there is none that is a text. */
  String text(String key) {
    AnyValue value = left.get(key);
    return value == null ? "" : value.getStringValue();
  }

  boolean hasText(String key) {
    AnyValue value = left.get(key);
    return value != null && value.hasStringValue();
  }

  /** Takes what is there or not. */
  boolean takeFlag(String key) {
    return left.remove(key) != null;
  }

  /** Takes a text; empty if there is none, or none that is as it must be. */
  String takeText(String key, Predicate<String> isProper) {
    AnyValue value =
        take(key, found -> found.hasStringValue() && isProper.test(found.getStringValue()));
    return value == null ? "" : value.getStringValue();
  }

  /** Takes a port; 0 if there is none. */
  int takePort(String key) {
    AnyValue value = take(key, found -> found.getIntValue() > 0 && found.getIntValue() <= PORT_MAX);
    return value == null ? 0 : (int) value.getIntValue();
  }

  private @Nullable AnyValue take(String key, Predicate<AnyValue> isProper) {
    AnyValue own = left.remove(ZipkinKeys.OWN + key);
    if (own != null) {
      return own;
    }
    AnyValue value = left.get(key);
    return value != null && isProper.test(value) ? left.remove(key) : null;
  }
}
