package io.heliograph.receiver.translation;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.heliograph.wire.OtlpTag;
import io.heliograph.wire.Slice;
import io.heliograph.wire.WireWriter;

/** An attribute key that a translation reads or writes. Immutable. */
public final class EncodedKey {

  private final byte[] utf8;

  public EncodedKey(String key) {
    utf8 = key.getBytes(UTF_8);
  }

  /** Whether a label has this name. */
  public boolean isNameOf(PushLabel label) {
    return label.isNamed(utf8);
  }

  /** The value of the label with this name; an absent one if there is none. */
  public Slice valueIn(LabelSet labels) {
    return labels.value(utf8);
  }

  /** Writes a string attribute in the field {@code tag}. */
  public void writeText(WireWriter out, int tag, Slice value) {
    begin(out, tag).bytes(OtlpTag.AnyValue.STRING_VALUE, value).end().end();
  }

  /** Writes an integer attribute in the field {@code tag}. */
  public void writeInteger(WireWriter out, int tag, long value) {
    begin(out, tag).varint(OtlpTag.AnyValue.INT_VALUE, value).end().end();
  }

  /** Writes a boolean attribute with the value true in the field {@code tag}. */
  public void writeTrue(WireWriter out, int tag) {
    begin(out, tag).bool(OtlpTag.AnyValue.BOOL_VALUE, true).end().end();
  }

  private WireWriter begin(WireWriter out, int tag) {
    return out.begin(tag).bytes(OtlpTag.KeyValue.KEY, utf8).begin(OtlpTag.KeyValue.VALUE);
  }
}
