package io.heliograph.logindex.record;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.heliograph.regex.ByteSearch;
import io.heliograph.wire.AnyValueView;
import io.heliograph.wire.AttributesView;
import io.heliograph.wire.OtlpTag;
import io.heliograph.wire.Slice;
import io.heliograph.wire.WireWriter;
import io.heliograph.wire.log.JournalText;

/**
 * Restores the text of a journald message. No search or reader can use its array of bytes, so a map
 * body is stored with the {@link JournalText decoded string}.
 */
final class JournalMessage {

  private static final byte[] KEY = JournalText.KEY.getBytes(UTF_8);
  private static final ByteSearch KEY_SEARCH = ByteSearch.of(KEY, false);

  private JournalMessage() {}

  /** Returns the KeyValueList to store for a map body. */
  static Slice restored(AnyValueView body) {
    Slice map = body.content();
    boolean hasKey = KEY_SEARCH.find(map.array(), map.offset(), map.end()) >= 0;
    int index = hasKey ? body.kvlist().indexOf(KEY) : -1;
    Slice text =
        index < 0 ? null : JournalText.decode(body.kvlist().at(index).value()).orElse(null);
    if (text == null) {
      return map;
    }
    AttributesView entries = body.kvlist();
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
