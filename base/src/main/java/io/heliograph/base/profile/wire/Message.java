package io.heliograph.base.profile.wire;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.heliograph.wire.Longs;
import io.heliograph.wire.MalformedOtlpException;
import io.heliograph.wire.WireCursor;
import io.heliograph.wire.WireType;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * A protobuf message that is read on demand. Each accessor scans the message, so a caller that may
 * reach one many times keeps its result.
 *
 * <p>Generated parsers skip a field with an unexpected wire type. Here it is an error, because that
 * is how a renumbered schema shows. Accessors throw {@link ProfileException} or {@link
 * MalformedOtlpException}. Confined to one thread.
 */
public final class Message {
  private final byte[] array;
  private final int offset;
  private final int length;
  private final Budget budget;

  public Message(byte[] array, int offset, int length, Budget budget) {
    this.array = array;
    this.offset = offset;
    this.length = length;
    this.budget = budget;
  }

  public static Message of(byte[] bytes, Budget budget) {
    return new Message(bytes, 0, bytes.length, budget);
  }

  /** A varint field; 0 if it is absent. */
  public long number(int field) {
    long value = 0;
    for (WireCursor fields = fields(); next(fields, field, WireType.VARINT); ) {
      value = fields.varint();
    }
    return value;
  }

  /** A fixed64 field; 0 if it is absent. */
  public long fixed(int field) {
    long value = 0;
    for (WireCursor fields = fields(); next(fields, field, WireType.FIXED64); ) {
      value = fields.fixed64();
    }
    return value;
  }

  /** A repeated varint field, packed or not. */
  public long[] numbers(int field) {
    return repeated(field, WireType.VARINT);
  }

  /** A repeated fixed64 field, packed or not. */
  public long[] fixeds(int field) {
    return repeated(field, WireType.FIXED64);
  }

  private long[] repeated(int field, int wireType) {
    Longs values = new Longs();
    boolean isVarint = wireType == WireType.VARINT;
    for (WireCursor fields = fields(); fields.nextField(); ) {
      if (fields.fieldNumber() != field) {
        continue;
      }
      if (fields.wireType() != WireType.LENGTH_DELIMITED) {
        require(fields, wireType);
        budget.spend(Limit.VALUES, 1);
        values.add(isVarint ? fields.varint() : fields.fixed64());
      } else if (isVarint) {
        budget.spend(Limit.VALUES, fields.packedVarintCount());
        fields.unpackVarints(values);
      } else {
        budget.spend(Limit.VALUES, fields.packedFixed64Count());
        fields.unpackFixed64(values);
      }
    }
    return values.toLongArray();
  }

  /** The last occurrence of a message, a string or bytes; empty if there is none. */
  public Message message(int field) {
    int start = offset;
    int size = 0;
    for (WireCursor fields = fields(); next(fields, field, WireType.LENGTH_DELIMITED); ) {
      start = fields.offset();
      size = fields.length();
    }
    return new Message(array, start, size, budget);
  }

  public List<Message> messages(int field) {
    List<Message> messages = new ArrayList<>();
    for (WireCursor fields = fields(); next(fields, field, WireType.LENGTH_DELIMITED); ) {
      budget.spend(Limit.ENTRIES, 1);
      messages.add(new Message(array, fields.offset(), fields.length(), budget));
    }
    return messages;
  }

  /** The content as a string. Invalid UTF-8 is replaced. */
  public String text() {
    budget.spend(Limit.TEXT_BYTES, length);
    return new String(array, offset, length, UTF_8);
  }

  public byte[] bytes() {
    return Arrays.copyOfRange(array, offset, offset + length);
  }

  public int length() {
    return length;
  }

  /** The entry of a table that another field refers to. */
  public static <T> T at(List<T> table, long index, String name) {
    if (index < 0 || index >= table.size()) {
      throw new ProfileException(
          name + " " + index + " does not exist (expected: an index below " + table.size() + ")");
    }
    return table.get((int) index);
  }

  private WireCursor fields() {
    return new WireCursor().reset(array, offset, length);
  }

  private static boolean next(WireCursor fields, int field, int wireType) {
    while (fields.nextField()) {
      if (fields.fieldNumber() == field) {
        require(fields, wireType);
        return true;
      }
    }
    return false;
  }

  private static void require(WireCursor field, int wireType) {
    if (field.wireType() != wireType) {
      throw new ProfileException(
          "field "
              + field.fieldNumber()
              + " before byte "
              + field.end()
              + " has wire type "
              + field.wireType()
              + " (expected: "
              + wireType
              + ")");
    }
  }
}
