package io.heliograph.testkit.prometheus;

import com.google.protobuf.CodedOutputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;

/** Builds a protobuf message field by field, without a schema. Confined to one thread. */
public final class ProtobufMessage {

  private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
  private final CodedOutputStream out = CodedOutputStream.newInstance(bytes);

  private interface Write {
    void run() throws IOException;
  }

  private ProtobufMessage write(Write write) {
    try {
      write.run();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return this;
  }

  public ProtobufMessage varint(int field, long value) {
    return write(() -> out.writeInt64(field, value));
  }

  /** Writes a sint32 or sint64 field. */
  public ProtobufMessage signed(int field, long value) {
    return write(() -> out.writeSInt64(field, value));
  }

  public ProtobufMessage fixed64(int field, long value) {
    return write(() -> out.writeFixed64(field, value));
  }

  public ProtobufMessage number(int field, double value) {
    return fixed64(field, Double.doubleToRawLongBits(value));
  }

  public ProtobufMessage text(int field, String value) {
    return write(() -> out.writeString(field, value));
  }

  public ProtobufMessage bytes(int field, byte[] value) {
    return write(() -> out.writeByteArray(field, value));
  }

  public ProtobufMessage message(int field, ProtobufMessage value) {
    return bytes(field, value.toByteArray());
  }

  /** A packed field of varints. */
  public ProtobufMessage packed(int field, long... values) {
    ProtobufMessage content = new ProtobufMessage();
    for (long value : values) {
      content.write(() -> content.out.writeUInt64NoTag(value));
    }
    return message(field, content);
  }

  /** A packed field of doubles. */
  public ProtobufMessage packed(int field, double... values) {
    ProtobufMessage content = new ProtobufMessage();
    for (double value : values) {
      content.write(() -> content.out.writeFixed64NoTag(Double.doubleToRawLongBits(value)));
    }
    return message(field, content);
  }

  public byte[] toByteArray() {
    write(out::flush);
    return bytes.toByteArray();
  }
}
