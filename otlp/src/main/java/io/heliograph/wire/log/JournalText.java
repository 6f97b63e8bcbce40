package io.heliograph.wire.log;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.heliograph.wire.AnyValueType;
import io.heliograph.wire.AnyValueView;
import io.heliograph.wire.ArrayView;
import io.heliograph.wire.Slice;
import java.util.Optional;

/**
 * Decodes a journald message. journalctl writes one with a colour code or invalid UTF-8 as an array
 * of bytes: {@code "MESSAGE":[27,91,109,111,107]} is {@code ESC[mok}. The log index stores that
 * text, so redaction must search exactly the same text.
 */
public final class JournalText {

  /** The key of the message in a map body. */
  public static final String KEY = "MESSAGE";

  private JournalText() {}

  /**
   * Returns the text, in which invalid UTF-8 becomes U+FFFD. It is empty unless the value is an
   * array of whole numbers from 0 to 255, which may be integers or doubles.
   */
  public static Optional<Slice> decode(AnyValueView message) {
    if (message.type() != AnyValueType.ARRAY) {
      return Optional.empty();
    }
    ArrayView numbers = message.array();
    byte[] bytes = new byte[numbers.size()];
    for (int i = 0; i < bytes.length; i++) {
      AnyValueView value = numbers.at(i);
      double real = value.type() == AnyValueType.DOUBLE ? value.doubleValue() : -1;
      double number = value.type() == AnyValueType.INT ? (double) value.intValue() : real;
      bytes[i] = (byte) number;
      if (number != (bytes[i] & 0xff)) {
        return Optional.empty();
      }
    }
    return Optional.of(new Slice().wrapUtf8(new String(bytes, UTF_8)));
  }
}
