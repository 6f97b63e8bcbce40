package io.heliograph.alerting.notification;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** A {@link Receipt} as a document, which docs/format/alert-receipts.md describes. */
final class ReceiptJson {

  private static final JsonFactory JSON = new JsonFactory();

  private static final int VERSION = 1;

  /** Alerts behind it are written without texts. */
  private static final int TEXT_BYTES_MAX = 256 << 10;

  /** Alerts behind it are left out: a document has at most 1 MiB. */
  private static final int BYTES_MAX = 1000 << 10;

  /** What JSON may take for one character. */
  private static final int ESCAPE_BYTES = 6;

  private ReceiptJson() {}

  static String write(Receipt receipt) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (JsonGenerator out = JSON.createGenerator(bytes)) {
      out.writeStartObject();
      out.writeNumberField("version", VERSION);
      out.writeNumberField("unixMillis", receipt.unixMillis());
      out.writeObjectFieldStart("alerts");
      for (Map.Entry<String, ToldAlert> each : new TreeMap<>(receipt.alerts()).entrySet()) {
        int written = bytes.size() + out.getOutputBuffered();
        if (written < BYTES_MAX) {
          ToldAlert alert = each.getValue();
          out.writeFieldName(each.getKey());
          write(alert, !alert.isResolved() && written + textBytesMax(alert) < TEXT_BYTES_MAX, out);
        }
      }
      out.writeEndObject();
      out.writeEndObject();
    } catch (IOException e) {
      throw new UncheckedIOException("memory takes everything", e);
    }
    return bytes.toString(UTF_8);
  }

  private static long textBytesMax(ToldAlert alert) {
    long pairs =
        Stream.concat(alert.labels().entrySet().stream(), alert.annotations().entrySet().stream())
            .mapToLong(text -> text.getKey().length() + text.getValue().length() + 1L)
            .sum();
    return ESCAPE_BYTES * (pairs + alert.generatorUrl().length());
  }

  private static void write(ToldAlert alert, boolean hasTexts, JsonGenerator out)
      throws IOException {
    out.writeStartObject();
    out.writeNumberField("startsAt", alert.startsAt());
    out.writeNumberField("resolvedAt", alert.resolvedAt());
    if (hasTexts) {
      write("labels", alert.labels(), out);
      write("annotations", alert.annotations(), out);
      out.writeStringField("generatorUrl", alert.generatorUrl());
    }
    out.writeEndObject();
  }

  private static void write(String name, Map<String, String> texts, JsonGenerator out)
      throws IOException {
    out.writeObjectFieldStart(name);
    for (Map.Entry<String, String> text : texts.entrySet()) {
      out.writeStringField(text.getKey(), text.getValue());
    }
    out.writeEndObject();
  }

  /** What can't be read is {@link Receipt#NONE}: better to tell again than not at all. */
  static Receipt read(String json) {
    try (JsonParser in = JSON.createParser(json)) {
      long version = 0;
      long unixMillis = 0;
      Map<String, ToldAlert> alerts = new HashMap<>();
      in.nextToken();
      while (nextField(in)) {
        switch (in.currentName()) {
          case "version" -> version = in.getLongValue();
          case "unixMillis" -> unixMillis = in.getLongValue();
          case "alerts" -> readAlerts(in, alerts);
          default -> in.skipChildren();
        }
      }
      return version == VERSION ? new Receipt(unixMillis, alerts) : Receipt.NONE;
    } catch (IOException e) {
      return Receipt.NONE;
    }
  }

  /** Goes to the value of an object's next field, if there is one. */
  private static boolean nextField(JsonParser in) throws IOException {
    return in.nextToken() == JsonToken.FIELD_NAME && in.nextToken() != null;
  }

  private static void readAlerts(JsonParser in, Map<String, ToldAlert> alerts) throws IOException {
    while (nextField(in)) {
      alerts.put(in.currentName(), readAlert(in));
    }
  }

  private static ToldAlert readAlert(JsonParser in) throws IOException {
    SortedMap<String, String> labels = new TreeMap<>();
    SortedMap<String, String> annotations = new TreeMap<>();
    long startsAt = 0;
    long resolvedAt = 0;
    String generatorUrl = "";
    while (nextField(in)) {
      switch (in.currentName()) {
        case "startsAt" -> startsAt = in.getLongValue();
        case "resolvedAt" -> resolvedAt = in.getLongValue();
        case "labels" -> readTexts(in, labels);
        case "annotations" -> readTexts(in, annotations);
        case "generatorUrl" -> generatorUrl = in.getText();
        default -> in.skipChildren();
      }
    }
    return new ToldAlert(labels, annotations, startsAt, resolvedAt, generatorUrl);
  }

  private static void readTexts(JsonParser in, Map<String, String> texts) throws IOException {
    while (nextField(in)) {
      texts.put(in.currentName(), in.getText());
    }
  }
}
