package io.heliograph.alerting.notification;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.heliograph.alerting.message.NotifiedAlert;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Converts a {@link Receipt} to and from JSON. See docs/format/alert-receipts.md. */
final class ReceiptJson {

  private static final JsonFactory JSON = new JsonFactory();

  private static final int VERSION = 1;

  /** Alerts beyond this size are written without labels, annotations and links. */
  private static final int TEXT_BYTES_MAX = 256 << 10;

  /** Alerts beyond this size are omitted, because a document is limited to 1 MiB. */
  private static final int BYTES_MAX = 1000 << 10;

  /** The maximum JSON bytes per character. */
  private static final int ESCAPE_BYTES = 6;

  private ReceiptJson() {}

  static String write(Receipt receipt) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (JsonGenerator out = JSON.createGenerator(bytes)) {
      out.writeStartObject();
      out.writeNumberField("version", VERSION);
      out.writeNumberField("unixMillis", receipt.unixMillis());
      out.writeObjectFieldStart("alerts");
      for (Map.Entry<String, Receipt.Entry> each : new TreeMap<>(receipt.alerts()).entrySet()) {
        int written = bytes.size() + out.getOutputBuffered();
        if (written < BYTES_MAX) {
          Receipt.Entry notified = each.getValue();
          out.writeFieldName(each.getKey());
          boolean hasTexts =
              !notified.alert().isResolved() && written + textBytesMax(notified) < TEXT_BYTES_MAX;
          write(notified, receipt.unixMillis(), hasTexts, out);
        }
      }
      out.writeEndObject();
      out.writeEndObject();
    } catch (IOException e) {
      throw new UncheckedIOException("writing JSON to memory failed", e);
    }
    return bytes.toString(UTF_8);
  }

  private static long textBytesMax(Receipt.Entry notified) {
    NotifiedAlert alert = notified.alert();
    long pairs =
        Stream.of(alert.labels(), alert.annotations(), notified.group())
            .flatMap(texts -> texts.entrySet().stream())
            .mapToLong(text -> text.getKey().length() + text.getValue().length() + 1L)
            .sum();
    return ESCAPE_BYTES * (pairs + alert.generatorUrl().length());
  }

  private static void write(
      Receipt.Entry notified, long unixMillis, boolean hasTexts, JsonGenerator out)
      throws IOException {
    NotifiedAlert alert = notified.alert();
    out.writeStartObject();
    out.writeNumberField("startsAt", alert.startsAt());
    out.writeNumberField("resolvedAt", alert.resolvedAt());
    if (notified.notifiedAt() != unixMillis) {
      out.writeNumberField("toldAt", notified.notifiedAt());
    }
    if (hasTexts && !notified.group().isEmpty()) {
      write("group", notified.group(), out);
    }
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

  /** Returns {@link Receipt#NONE} for invalid JSON: a duplicate is better than no notification. */
  static Receipt read(String json) {
    try (JsonParser in = JSON.createParser(json)) {
      long version = 0;
      long unixMillis = 0;
      Map<String, Receipt.Entry> alerts = new HashMap<>();
      in.nextToken();
      while (nextField(in)) {
        switch (in.currentName()) {
          case "version" -> version = in.getLongValue();
          case "unixMillis" -> unixMillis = in.getLongValue();
          case "alerts" -> readAlerts(in, alerts);
          default -> in.skipChildren();
        }
      }
      return version == VERSION ? receipt(unixMillis, alerts) : Receipt.NONE;
    } catch (IOException e) {
      return Receipt.NONE;
    }
  }

  /** An alert without its own time was sent with the last message. */
  private static Receipt receipt(long unixMillis, Map<String, Receipt.Entry> alerts) {
    alerts.replaceAll((_, notified) ->
        notified.notifiedAt() == 0
            ? new Receipt.Entry(notified.alert(), notified.group(), unixMillis)
            : notified);
    return new Receipt(unixMillis, alerts);
  }

  /** Advances to the value of an object's next field, if there is one. */
  private static boolean nextField(JsonParser in) throws IOException {
    return in.nextToken() == JsonToken.FIELD_NAME && in.nextToken() != null;
  }

  private static void readAlerts(JsonParser in, Map<String, Receipt.Entry> alerts)
      throws IOException {
    while (nextField(in)) {
      alerts.put(in.currentName(), readAlert(in));
    }
  }

  private static Receipt.Entry readAlert(JsonParser in) throws IOException {
    SortedMap<String, String> labels = new TreeMap<>();
    SortedMap<String, String> annotations = new TreeMap<>();
    SortedMap<String, String> group = new TreeMap<>();
    long notifiedAt = 0;
    long startsAt = 0;
    long resolvedAt = 0;
    String generatorUrl = "";
    while (nextField(in)) {
      switch (in.currentName()) {
        case "startsAt" -> startsAt = in.getLongValue();
        case "resolvedAt" -> resolvedAt = in.getLongValue();
        case "toldAt" -> notifiedAt = in.getLongValue();
        case "group" -> readTexts(in, group);
        case "labels" -> readTexts(in, labels);
        case "annotations" -> readTexts(in, annotations);
        case "generatorUrl" -> generatorUrl = in.getText();
        default -> in.skipChildren();
      }
    }
    return new Receipt.Entry(
        new NotifiedAlert(labels, annotations, startsAt, resolvedAt, generatorUrl),
        group,
        notifiedAt);
  }

  private static void readTexts(JsonParser in, Map<String, String> texts) throws IOException {
    while (nextField(in)) {
      texts.put(in.currentName(), in.getText());
    }
  }
}
