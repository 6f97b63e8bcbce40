package io.heliograph.alertingruntime.detection.step;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.heliograph.storage.encoding.ByteInput;
import io.heliograph.storage.encoding.ByteOutput;

/** Texts in the state's file: their length, then UTF-8. */
public final class Texts {

  private Texts() {}

  public static void write(ByteOutput out, String text) {
    out.byteString(text.getBytes(UTF_8));
  }

  public static String read(ByteInput in) {
    return new String(in.byteString(), UTF_8);
  }
}
