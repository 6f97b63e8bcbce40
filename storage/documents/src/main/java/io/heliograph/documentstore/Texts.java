package io.heliograph.documentstore;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.heliograph.storage.encoding.ByteInput;
import io.heliograph.storage.encoding.ByteOutput;

/** Texts among encoded bytes: UTF-8 with its length before it. */
final class Texts {

  private Texts() {}

  static void write(ByteOutput out, String text) {
    out.byteString(text.getBytes(UTF_8));
  }

  static String read(ByteInput in) {
    return new String(in.byteString(), UTF_8);
  }
}
