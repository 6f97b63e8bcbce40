package io.heliograph.query.records.line;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.protobuf.ByteString;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.base.encoding.Bytes;
import io.heliograph.logindex.record.RecordPage;
import io.heliograph.query.call.StoredOtlp;
import io.heliograph.query.promql.AttributeNaming;
import io.heliograph.syntax.GoNumbers;
import io.heliograph.wire.OtlpTag;
import io.heliograph.wire.WireCursor;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.common.v1.KeyValueList;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tools.jackson.core.io.JsonStringEncoder;

/**
 * Renders the body of a record as a line: the same text as {@link AttributeNaming#text}, but
 * directly from the encoded bytes into a reused buffer. Confined to one thread.
 */
final class BodyText {

  /** Doubles with up to this many decimal places are written without creating a string. */
  private static final int DECIMALS = 6;

  private static final long DECIMAL_SCALE = 1_000_000;
  private static final int LONG_LENGTH_MAX = 20;

  private final ByteOutput text = new ByteOutput(256);

  /** One cursor for each level of nested messages. */
  private final List<WireCursor> cursors = new ArrayList<>();

  /** The line of a row, valid until the next call. */
  ByteOutput render(RecordPage page, int row) {
    Optional<Bytes> ofBytes = page.textOfBytes(row);
    if (ofBytes.isPresent()) {
      text.clear();
      text.bytes(ofBytes.get().unsafeArray());
      return text;
    }
    byte[] value = page.body(row).toArray();
    return render(value, 0, value.length);
  }

  /** The text of an encoded KeyValueList, valid until the next call. */
  ByteOutput renderMap(byte[] map, int offset, int length) {
    text.clear();
    if (!list(1, true, map, offset, length)) {
      text.clear();
      append(
          StoredOtlp.read(
              KeyValueList.parser(),
              ByteString.copyFrom(map, offset, length),
              list -> AttributeNaming.text(AnyValue.newBuilder().setKvlistValue(list).build())));
    }
    return text;
  }

  /** The text of an encoded AnyValue, valid until the next call. */
  ByteOutput render(byte[] value, int offset, int length) {
    text.clear();
    if (!value(0, value, offset, length)) {
      text.clear();
      ByteString bytes = ByteString.copyFrom(value, offset, length);
      append(StoredOtlp.read(AnyValue.parser(), bytes, AttributeNaming::text));
    }
    return text;
  }

  private WireCursor cursor(int depth, byte[] message, int offset, int length) {
    while (depth >= cursors.size()) {
      cursors.add(new WireCursor());
    }
    return cursors.get(depth).reset(message, offset, length);
  }

  /**
   * Writes an AnyValue. Like the following methods, it returns false for repeated or unexpected
   * fields, which need protobuf's rules for merging, and for the rare values that JSON lacks.
   */
  private boolean value(int depth, byte[] message, int offset, int length) {
    WireCursor field = cursor(depth, message, offset, length);
    if (!field.nextField()) {
      ascii(depth == 0 ? "" : "null");
      return true;
    }
    switch (field.tag()) {
      case OtlpTag.AnyValue.STRING_VALUE -> {
        if (depth == 0) {
          text.bytes(message, field.offset(), field.length());
        } else {
          quoted(message, field.offset(), field.length());
        }
      }
      case OtlpTag.AnyValue.BOOL_VALUE -> ascii(field.bool() ? "true" : "false");
      case OtlpTag.AnyValue.INT_VALUE -> integer(field.varint());
      case OtlpTag.AnyValue.DOUBLE_VALUE -> {
        real(field.float64());
        return Double.isFinite(field.float64()) && !field.nextField();
      }
      case OtlpTag.AnyValue.ARRAY_VALUE, OtlpTag.AnyValue.KVLIST_VALUE -> {
        boolean isMap = field.tag() == OtlpTag.AnyValue.KVLIST_VALUE;
        return list(depth + 1, isMap, message, field.offset(), field.length())
            && !field.nextField();
      }
      default -> {
        return false;
      }
    }
    return !field.nextField();
  }

  private boolean list(int depth, boolean isMap, byte[] message, int offset, int length) {
    WireCursor element = cursor(depth, message, offset, length);
    text.u8(isMap ? '{' : '[');
    for (int count = 0; element.nextField(); count++) {
      if (count > 0) {
        text.u8(',');
      }
      boolean isWritten =
          element.tag() == OtlpTag.Values.VALUES
              && (isMap
                  ? entry(depth + 1, element)
                  : value(depth + 1, element.array(), element.offset(), element.length()));
      if (!isWritten) {
        return false;
      }
    }
    text.u8(isMap ? '}' : ']');
    return true;
  }

  private boolean entry(int depth, WireCursor entry) {
    WireCursor field = cursor(depth, entry.array(), entry.offset(), entry.length());
    if (!field.nextField() || field.tag() != OtlpTag.KeyValue.KEY) {
      return false;
    }
    quoted(field.array(), field.offset(), field.length());
    text.u8(':');
    return field.nextField()
        && field.tag() == OtlpTag.KeyValue.VALUE
        && value(depth + 1, field.array(), field.offset(), field.length())
        && !field.nextField();
  }

  private void quoted(byte[] utf8, int offset, int length) {
    byte[] target = text.reserve(length + 2);
    int at = text.length();
    target[at++] = '"';
    for (int i = offset; i < offset + length; i++) {
      byte next = utf8[i];
      if (next == '"' || next == '\\' || (next >= 0 && next < ' ')) {
        escaped(new String(utf8, offset, length, UTF_8));
        return;
      }
      target[at++] = next;
    }
    target[at] = '"';
    text.advance(length + 2);
  }

  private void escaped(String value) {
    append('"' + String.valueOf(JsonStringEncoder.getInstance().quoteAsCharArray(value)) + '"');
  }

  private void integer(long value) {
    if (value < 0) {
      append(Long.toString(value));
    } else {
      digits(value, 1);
    }
  }

  /** A decimal of at most 15 digits that converts back to the double is its shortest form. */
  private void real(double value) {
    long scaled = Math.round(value * DECIMAL_SCALE);
    // Outside these bounds the text has a sign or an exponent.
    if (!(value >= 1e-4 && value < 1e6) || scaled / (double) DECIMAL_SCALE != value) {
      append(GoNumbers.shortest(value));
      return;
    }
    digits(scaled / DECIMAL_SCALE, 1);
    long fraction = scaled % DECIMAL_SCALE;
    if (fraction > 0) {
      int decimals = DECIMALS;
      for (; fraction % 10 == 0; fraction /= 10) {
        decimals--;
      }
      text.u8('.');
      digits(fraction, decimals);
    }
  }

  /** Writes a number that is not negative, with leading zeros up to a width. */
  private void digits(long value, int widthMin) {
    int width = 1;
    for (long rest = value / 10; rest > 0; rest /= 10) {
      width++;
    }
    width = Math.max(width, widthMin);
    byte[] target = text.reserve(LONG_LENGTH_MAX);
    long rest = value;
    for (int at = text.length() + width - 1; at >= text.length(); at--) {
      target[at] = (byte) ('0' + rest % 10);
      rest /= 10;
    }
    text.advance(width);
  }

  private void ascii(String word) {
    for (int i = 0; i < word.length(); i++) {
      text.u8(word.charAt(i));
    }
  }

  private void append(String value) {
    text.bytes(value.getBytes(UTF_8));
  }
}
