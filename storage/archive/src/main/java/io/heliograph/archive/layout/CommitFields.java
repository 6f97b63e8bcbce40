package io.heliograph.archive.layout;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.storage.remote.RemoteObject;

/** Encodes and decodes the fields that several kinds of objects share. */
final class CommitFields {

  private static final int TEXT_BYTES_MAX = 4_096;

  private CommitFields() {}

  static void text(ByteOutput out, String text) {
    out.string(text);
  }

  static String text(ByteInput in) {
    return new String(in.bytes(in.size("string length", TEXT_BYTES_MAX)), UTF_8);
  }

  static void object(ByteOutput out, RemoteObject object) {
    text(out, object.key());
    out.varint(object.sizeBytes());
  }

  static RemoteObject object(ByteInput in) {
    return new RemoteObject(text(in), in.varint());
  }
}
