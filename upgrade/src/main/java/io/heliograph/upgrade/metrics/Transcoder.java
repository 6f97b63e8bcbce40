package io.heliograph.upgrade.metrics;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import java.util.function.Consumer;

/**
 * Copies the fields of an encoding one by one, so that a conversion can add, change or drop some in
 * between. Confined to one thread.
 */
final class Transcoder {

  final ByteInput in;
  final ByteOutput out;

  Transcoder(ByteInput in) {
    this.in = in;
    this.out = new ByteOutput(in.remaining() + 64);
  }

  int u8() {
    int value = in.u8();
    out.u8(value);
    return value;
  }

  long u64() {
    long value = in.u64();
    out.u64(value);
    return value;
  }

  long varint() {
    long value = in.varint();
    out.varint(value);
    return value;
  }

  String string() {
    String value = in.string();
    out.string(value);
    return value;
  }

  /** Copies a length and that many bytes. */
  void byteString() {
    out.byteString(in.byteString());
  }

  void bytes(int count) {
    out.bytes(in.bytes(count));
  }

  void varints(int count) {
    for (int i = 0; i < count; i++) {
      varint();
    }
  }

  void doubles(int count) {
    for (int i = 0; i < count; i++) {
      out.doubleBits(in.doubleBits());
    }
  }

  /** Copies a count, and calls {@code element} that many times. */
  void list(Runnable element) {
    int count = in.count();
    out.varint(count);
    for (int i = 0; i < count; i++) {
      element.run();
    }
  }

  /** Copies the bytes that one of the store's decoders reads. */
  void decodedBy(Consumer<ByteInput> decoder) {
    int start = in.position();
    decoder.accept(in);
    out.bytes(in.array(), start, in.position() - start);
  }

  /** Adds fields that are 0, or lists that are empty. */
  void addZeros(int count) {
    out.bytes(new byte[count]);
  }
}
