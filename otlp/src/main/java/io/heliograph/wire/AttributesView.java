package io.heliograph.wire;

import java.util.Arrays;
import java.util.Optional;

/**
 * A view of a list of KeyValues: attributes, or the entries of a map. Keys may be duplicated if the
 * client violates OTLP.
 *
 * <p>Mutable and reused. Confined to one thread.
 */
public final class AttributesView {
  private final WireCursor cursor = new WireCursor();
  private final SliceList messages = new SliceList();
  private final KeyValueView keyValue;

  public AttributesView() {
    this(new AnyValueView());
  }

  AttributesView(AnyValueView value) {
    keyValue = new KeyValueView(value);
  }

  /** Resets this view to an empty list whose KeyValues will be in {@code array}. */
  public void clear(byte[] array) {
    messages.clear(array);
  }

  /** Appends the cursor's current field, a KeyValue, and the KeyValues directly after it. */
  public void add(WireCursor field) {
    do {
      messages.add(field);
    } while (field.nextOfSameTag());
  }

  /** Points this view at the entries of the KeyValueList {@code message}. */
  public AttributesView wrapValues(Slice message) {
    clear(message.array());
    cursor.reset(message);
    while (cursor.nextField()) {
      if (cursor.tag() == OtlpTag.Values.VALUES) {
        add(cursor);
      }
    }
    return this;
  }

  /** Number of KeyValues. */
  public int size() {
    return messages.size();
  }

  /** The KeyValue at {@code index}. Each call reuses the same view. */
  public KeyValueView at(int index) {
    return keyValue.wrap(messages.array(), messages.offset(index), messages.length(index));
  }

  /** The locations of the KeyValue messages, which a dictionary of raw attributes hashes. */
  public SliceList messages() {
    return messages;
  }

  /**
   * Index of the first KeyValue whose key has the UTF-8 {@code key}.
   *
   * @return -1 if there is none
   */
  public int indexOf(byte[] key) {
    byte[] array = messages.array();
    for (int i = 0; i < messages.size(); i++) {
      if (hasKey(array, messages.offset(i), messages.length(i), key)) {
        return i;
      }
    }
    return -1;
  }

  /** The value of the first KeyValue with a UTF-8 key, if that is a string. */
  public Optional<Slice> string(byte[] key) {
    int index = indexOf(key);
    return index >= 0 && at(index).value().type() == AnyValueType.STRING
        ? Optional.of(at(index).value().content())
        : Optional.empty();
  }

  private boolean hasKey(byte[] array, int offset, int length, byte[] key) {
    int keyLength = FastPathKeyValue.keyLength(array, offset, length);
    if (keyLength != FastPathKeyValue.OTHER) {
      int from = FastPathKeyValue.keyOffset(offset);
      return keyLength == key.length
          && Arrays.equals(array, from, from + keyLength, key, 0, keyLength);
    }
    cursor.reset(array, offset, length);
    boolean matches = key.length == 0;
    while (cursor.nextField()) {
      if (cursor.tag() == OtlpTag.KeyValue.KEY) {
        int from = cursor.offset();
        int to = from + cursor.length();
        matches = Arrays.equals(cursor.array(), from, to, key, 0, key.length);
      }
    }
    return matches;
  }
}
