package io.heliograph.gateway.bridge;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.google.common.collect.Comparators;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongConsumer;

/** Writes buffered JSON responses in UTF-8, and fragments that several APIs share. */
public final class JsonResponseWriter {

  private static final JsonFactory JSON = new JsonFactory();

  private JsonResponseWriter() {}

  /** Writes a fragment of JSON. */
  @FunctionalInterface
  public interface Part {
    void write(JsonGenerator out) throws IOException;
  }

  /** Serializes one JSON value. */
  public static byte[] value(Part value) {
    return write(value, new ByteArrayOutputStream(1024));
  }

  /**
   * Serializes a value that can be much larger than the message that it is made of.
   *
   * @param reserve takes the memory that the output is about to need, and may throw
   */
  public static byte[] value(Part value, LongConsumer reserve) {
    return write(
        value,
        new ByteArrayOutputStream(1024) {
          @Override
          public synchronized void write(byte[] bytes, int offset, int length) {
            // The doubled array exists beside the old one, and later beside the result.
            reserve.accept(3L * (count + length));
            super.write(bytes, offset, length);
          }
        });
  }

  private static byte[] write(Part value, ByteArrayOutputStream bytes) {
    try (JsonGenerator out = JSON.createGenerator(bytes)) {
      value.write(out);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return bytes.toByteArray();
  }

  public static byte[] object(Part members) {
    return value(objectOf(members));
  }

  /** Wraps members in an object. */
  public static Part objectOf(Part members) {
    return out -> {
      out.writeStartObject();
      members.write(out);
      out.writeEndObject();
    };
  }

  public static void writeTexts(JsonGenerator out, List<String> texts) throws IOException {
    out.writeArray(texts.toArray(String[]::new), 0, texts.size());
  }

  /** Labels ordered by name. */
  public static void writeLabels(JsonGenerator out, Map<String, String> labels) throws IOException {
    out.writeStartObject();
    boolean isSorted = Comparators.isInOrder(labels.keySet(), Comparator.naturalOrder());
    for (Map.Entry<String, String> label : (isSorted ? labels : new TreeMap<>(labels)).entrySet()) {
      out.writeStringField(label.getKey(), label.getValue());
    }
    out.writeEndObject();
  }
}
