package io.heliograph.logindex.record;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.heliograph.regex.ByteSearch;
import io.heliograph.wire.AnyValueType;
import io.heliograph.wire.AnyValueView;
import io.heliograph.wire.ArrayView;
import io.heliograph.wire.AttributesView;
import io.heliograph.wire.OtlpTag;
import io.heliograph.wire.Slice;
import io.heliograph.wire.WireWriter;

/**
 * Restores the text of a journald message. journalctl writes one with a colour code or invalid
 * UTF-8 as an array of bytes, {@code "MESSAGE":[27,91,109,111,107]}, which no search or reader can
 * use. A map body is therefore stored with the string, in which invalid UTF-8 becomes U+FFFD.
 */
final class JournalMessage {

  private static final byte[] KEY = "MESSAGE".getBytes(UTF_8);
  private static final ByteSearch KEY_SEARCH = ByteSearch.of(KEY, false);

  private JournalMessage() {}

  /** Returns the KeyValueList to store for a map body. */
  static Slice restored(AnyValueView body) {
    Slice map = body.content();
    boolean hasKey = KEY_SEARCH.find(map.array(), map.offset(), map.end()) >= 0;
    int index = hasKey ? body.kvlist().indexOf(KEY) : -1;
    if (index < 0 || body.kvlist().at(index).value().type() != AnyValueType.ARRAY) {
      return map;
    }
    AttributesView entries = body.kvlist();
    ArrayView numbers = entries.at(index).value().array();
    byte[] bytes = new byte[numbers.size()];
    for (int i = 0; i < bytes.length; i++) {
      AnyValueView value = numbers.at(i);
      double real = value.type() == AnyValueType.DOUBLE ? value.doubleValue() : -1;
      double number = value.type() == AnyValueType.INT ? (double) value.intValue() : real;
      bytes[i] = (byte) number;
      if (number != (bytes[i] & 0xff)) {
        return map;
      }
    }
    Slice text = new Slice().wrapUtf8(new String(bytes, UTF_8));
    WireWriter out = new WireWriter();
    boolean isJournal = false;
    for (int i = 0; i < entries.size(); i++) {
      isJournal |= entries.at(i).key().utf8().matches("PRIORITY|_[A-Z_]+");
      if (i == index) {
        out.stringAttribute(OtlpTag.Values.VALUES, entries.at(i).key(), text);
      } else {
        out.bytes(OtlpTag.Values.VALUES, entries.at(i).message());
      }
    }
    return isJournal ? new Slice().wrap(out.array(), 0, out.size()) : map;
  }
}
