package io.heliograph.receiver.zipkin;

import io.heliograph.receiver.translation.EncodedKey;
import io.heliograph.receiver.translation.LabelSet;
import io.heliograph.wire.OtlpTag;
import io.heliograph.wire.Slice;
import io.heliograph.wire.WireWriter;
import io.heliograph.wire.zipkin.ZipkinKeys;

/**
 * The attribute key for a field of an endpoint.
 *
 * <p>If a tag already has this key, the tag keeps it, and the field is written under the same key
 * prefixed with {@code zipkin.}. The prefixed attribute is written even if the field is empty, so
 * that readers can distinguish the tag from the field. Immutable.
 */
final class EndpointKey {

  private static final Slice NOTHING = new Slice();

  private final EncodedKey plain;
  private final EncodedKey prefixed;

  EndpointKey(String key) {
    plain = new EncodedKey(key);
    prefixed = new EncodedKey(ZipkinKeys.OWN + key);
  }

  void writeText(WireWriter out, Slice value, LabelSet tags) {
    if (plain.valueIn(tags).isPresent()) {
      prefixed.writeText(out, OtlpTag.Span.ATTRIBUTES, value);
    } else if (!value.isEmpty()) {
      plain.writeText(out, OtlpTag.Span.ATTRIBUTES, value);
    }
  }

  /**
   * Records explicitly that the field is empty, so that readers do not infer it from other
   * attributes.
   */
  void writeNothing(WireWriter out) {
    prefixed.writeText(out, OtlpTag.Span.ATTRIBUTES, NOTHING);
  }

  /**
   * Writes a number.
   *
   * @param value 0 if there is none
   */
  void writeInteger(WireWriter out, long value, LabelSet tags) {
    if (value == 0) {
      writeText(out, NOTHING, tags);
    } else {
      EncodedKey key = plain.valueIn(tags).isPresent() ? prefixed : plain;
      key.writeInteger(out, OtlpTag.Span.ATTRIBUTES, value);
    }
  }
}
