package io.heliograph.logindex.record;

import io.heliograph.storage.attribute.ValueRows;
import io.heliograph.storage.attribute.Values;
import io.heliograph.storage.page.BytesColumn;
import io.heliograph.storage.page.BytesDictionary;
import io.heliograph.wire.ByteText;
import io.heliograph.wire.Slice;
import java.util.Arrays;
import java.util.stream.IntStream;

/**
 * The values in a column of bytes that are {@linkplain ByteText text}. They are decoded when a page
 * is read, so it stores only the bytes as sent.
 *
 * @param texts a temporary column
 * @param values for each text, its position among the values of bytes
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
record DecodedBytes(BytesColumn texts, int[] values) {
  private static final int BINARY = -1;

  static DecodedBytes of(BytesColumn bytes) {
    BytesDictionary texts = new BytesDictionary();
    int[] textOfEntry = new int[bytes.entryCount()];
    for (int entry = 0; entry < textOfEntry.length; entry++) {
      textOfEntry[entry] =
          ByteText.of(new Slice().wrap(bytes.data(), bytes.start(entry), bytes.length(entry)))
              .map(text -> texts.add(text.array(), text.offset(), text.length()))
              .orElse(BINARY);
    }
    int[] values =
        IntStream.range(0, bytes.count())
            .filter(value -> textOfEntry[bytes.entryOf(value)] != BINARY)
            .toArray();
    long[] references =
        Arrays.stream(values).mapToLong(value -> textOfEntry[bytes.entryOf(value)]).toArray();
    return new DecodedBytes(BytesColumn.of(texts, references), values);
  }

  /** The texts among some values of bytes, for a filter. */
  static Values.Text of(Values.Binary bytes) {
    DecodedBytes decoded = of(bytes.column());
    return new Values.Text(decoded.texts, ValueRows.parents(decoded.values, bytes.count()))
        .within(bytes.rows());
  }
}
