package io.heliograph.wire;

/**
 * A view of a KeyValue: an attribute, or an entry of a map.
 *
 * <p>Mutable and reused. Confined to one thread.
 */
public final class KeyValueView {
  private final WireCursor cursor = new WireCursor();
  private final Slice message = new Slice();
  private final Slice key = new Slice();
  private final Slice valueMessage = new Slice();
  private final AnyValueView value;
  private boolean valueDecoded;
  private int keyStringIndex;

  public KeyValueView() {
    this(new AnyValueView());
  }

  KeyValueView(AnyValueView value) {
    this.value = value;
  }

  /** Points this view at the KeyValue in {@code array[offset, offset + length)}. */
  public KeyValueView wrap(byte[] array, int offset, int length) {
    message.wrap(array, offset, length);
    valueDecoded = false;
    keyStringIndex = 0;
    int keyLength = FastPathKeyValue.keyLength(array, offset, length);
    if (keyLength == FastPathKeyValue.OTHER) {
      return decode();
    }
    int value = FastPathKeyValue.valueOffset(offset, keyLength);
    key.wrap(array, FastPathKeyValue.keyOffset(offset), keyLength);
    valueMessage.wrap(array, value, offset + length - value);
    return this;
  }

  private KeyValueView decode() {
    key.clear();
    valueMessage.clear();
    cursor.reset(message);
    while (cursor.nextField()) {
      switch (cursor.tag()) {
        case OtlpTag.KeyValue.KEY -> key.wrap(cursor);
        case OtlpTag.KeyValue.VALUE -> valueMessage.merge(cursor);
        case OtlpTag.KeyValue.KEY_STRINDEX -> keyStringIndex = (int) cursor.varint();
        default -> {}
      }
    }
    return this;
  }

  /** The whole KeyValue message. */
  public Slice message() {
    return message;
  }

  /** The key's UTF-8. */
  public Slice key() {
    return key;
  }

  /** The AnyValue message; absent if the KeyValue has none. */
  public Slice valueMessage() {
    return valueMessage;
  }

  /** The value; EMPTY if the KeyValue has none. */
  public AnyValueView value() {
    if (!valueDecoded) {
      value.wrap(valueMessage);
      valueDecoded = true;
    }
    return value;
  }

  /** Index of the key in a profile's string table; 0 and meaningless in the other signals. */
  public int keyStringIndex() {
    return keyStringIndex;
  }
}
