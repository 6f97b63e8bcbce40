package io.heliograph.alerting.notification;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.CharMatcher;
import io.heliograph.alerting.message.NotifiedAlert;
import java.io.ByteArrayOutputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;

/** Converts a {@link Receipt} to and from JSON. See docs/format/alert-receipts.md. */
final class ReceiptJson {

  static final JsonFactory JSON = JsonFactory.builderWithJackson2Defaults().build();

  private static final int VERSION = 1;

  /** Alerts beyond this size are written without annotations and links. */
  private static final int TEXT_BYTES_MAX = 256 << 10;

  /** Alerts beyond this size are omitted, because a document is limited to 1 MiB. */
  private static final int BYTES_MAX = 1000 << 10;

  /**
   * The maximum size of an alert with only its times. Labels must leave this for each later one.
   */
  private static final int BARE_ALERT_BYTES = 100;

  /** The maximum JSON bytes per character. */
  private static final int ESCAPE_BYTES = 6;

  /** The quotes, colon, comma and braces around a name and its value. */
  private static final int PUNCTUATION_BYTES = 8;

  private static final CharMatcher UNESCAPED =
      CharMatcher.inRange(' ', '~').and(CharMatcher.noneOf("\"\\"));

  private ReceiptJson() {}

  /**
   * @param rule the source, if it is a rule
   */
  static String write(Receipt receipt, Optional<AlertSource> rule) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (JsonGenerator out = JSON.createGenerator(ObjectWriteContext.empty(), bytes)) {
      out.writeStartObject();
      out.writeNumberProperty("version", VERSION);
      out.writeNumberProperty("unixMillis", receipt.unixMillis());
      if (rule.isPresent()) {
        out.writeObjectPropertyStart("rule");
        writeFields(rule.get(), out);
        out.writeEndObject();
      }
      out.writeObjectPropertyStart("alerts");
      long reserved = (long) BARE_ALERT_BYTES * receipt.alerts().size();
      for (Map.Entry<String, Receipt.Entry> each : new TreeMap<>(receipt.alerts()).entrySet()) {
        int written = bytes.size() + out.streamWriteOutputBuffered();
        if (written < BYTES_MAX) {
          Receipt.Entry notified = each.getValue();
          out.writeName(each.getKey());
          long end = written + textBytesMax(notified);
          reserved -= BARE_ALERT_BYTES;
          out.writeStartObject();
          writeTimes(notified, receipt.unixMillis(), out);
          if (!notified.alert().isResolved()
              && (end < TEXT_BYTES_MAX || end + reserved < BYTES_MAX)) {
            writeTexts(notified, end < TEXT_BYTES_MAX, out);
          }
          out.writeEndObject();
        }
      }
      out.writeEndObject();
      out.writeEndObject();
    }
    return bytes.toString(UTF_8);
  }

  /** Writes the fields that identify a source. */
  static void writeFields(AlertSource source, JsonGenerator out) {
    out.writeStringProperty("key", source.key());
    out.writeStringProperty("groupKey", source.groupKey());
    out.writeStringProperty("name", source.name());
    out.writeNumberProperty("intervalMillis", source.interval().toMillis());
  }

  /**
   * Returns a source without alerts, from the result of {@link #writeFields}.
   *
   * @throws NumberFormatException if the fields are invalid
   */
  static AlertSource source(boolean isRule, Map<String, String> fields, long unixMillis) {
    return new AlertSource(
        isRule,
        fields.getOrDefault("key", ""),
        fields.getOrDefault("groupKey", ""),
        fields.getOrDefault("name", ""),
        unixMillis,
        Duration.ofMillis(Long.parseLong(fields.getOrDefault("intervalMillis", ""))),
        Map.of(),
        Set.of());
  }

  /** The rule of a receipt that has a firing alert, at the receipt's time. */
  static Optional<AlertSource> firingRule(String json) {
    Map<String, String> rule = new HashMap<>();
    Receipt receipt = read(json, rule);
    try {
      return receipt.hasFiring() && !rule.isEmpty()
          ? Optional.of(source(true, rule, receipt.unixMillis()))
          : Optional.empty();
    } catch (NumberFormatException e) {
      return Optional.empty();
    }
  }

  private static long textBytesMax(Receipt.Entry notified) {
    NotifiedAlert alert = notified.alert();
    long pairs =
        Stream.concat(
                Stream.of(alert.labels(), alert.annotations(), notified.group()),
                alert.formerLabels().stream())
            .flatMap(texts -> texts.entrySet().stream())
            .mapToLong(
                text -> bytesMax(text.getKey()) + bytesMax(text.getValue()) + PUNCTUATION_BYTES)
            .sum();
    return pairs + bytesMax(alert.generatorUrl());
  }

  private static long bytesMax(String text) {
    return (long) text.length() * (UNESCAPED.matchesAllOf(text) ? 1 : ESCAPE_BYTES);
  }

  private static void writeTimes(Receipt.Entry notified, long unixMillis, JsonGenerator out) {
    NotifiedAlert alert = notified.alert();
    out.writeNumberProperty("startsAt", alert.startsAt());
    out.writeNumberProperty("resolvedAt", alert.resolvedAt());
    if (notified.notifiedAt() != unixMillis) {
      out.writeNumberProperty("toldAt", notified.notifiedAt());
    }
  }

  private static void writeTexts(
      Receipt.Entry notified, boolean hasAnnotations, JsonGenerator out) {
    NotifiedAlert alert = notified.alert();
    if (!notified.group().isEmpty()) {
      write("group", notified.group(), out);
    }
    write("labels", alert.labels(), out);
    if (notified.updateCount() > 0) {
      out.writeNumberProperty("updateCount", notified.updateCount());
    }
    if (!alert.formerLabels().isEmpty()) {
      out.writeArrayPropertyStart("formerLabels");
      for (Map<String, String> labels : alert.formerLabels()) {
        write(labels, out);
      }
      out.writeEndArray();
    }
    if (hasAnnotations) {
      write("annotations", alert.annotations(), out);
      out.writeStringProperty("generatorUrl", alert.generatorUrl());
    }
  }

  private static void write(String name, Map<String, String> texts, JsonGenerator out) {
    out.writeName(name);
    write(texts, out);
  }

  private static void write(Map<String, String> texts, JsonGenerator out) {
    out.writeStartObject();
    for (Map.Entry<String, String> text : texts.entrySet()) {
      out.writeStringProperty(text.getKey(), text.getValue());
    }
    out.writeEndObject();
  }

  /** Returns {@link Receipt#NONE} for invalid JSON: a duplicate is better than no notification. */
  static Receipt read(String json) {
    return read(json, new HashMap<>());
  }

  private static Receipt read(String json, Map<String, String> rule) {
    try (JsonParser in = JSON.createParser(ObjectReadContext.empty(), json)) {
      long version = 0;
      long unixMillis = 0;
      Map<String, Receipt.Entry> alerts = new HashMap<>();
      in.nextToken();
      while (nextField(in)) {
        switch (in.currentName()) {
          case "version" -> version = in.getLongValue();
          case "unixMillis" -> unixMillis = in.getLongValue();
          case "rule" -> readTexts(in, rule);
          case "alerts" -> readAlerts(in, alerts);
          default -> in.skipChildren();
        }
      }
      return version != VERSION ? Receipt.NONE : receipt(unixMillis, alerts);
    } catch (JacksonException e) {
      return Receipt.NONE;
    }
  }

  /** An alert without its own time was sent with the last message. */
  private static Receipt receipt(long unixMillis, Map<String, Receipt.Entry> alerts) {
    alerts.replaceAll((_, notified) ->
        notified.notifiedAt() == 0
            ? new Receipt.Entry(
                notified.alert(), notified.group(), unixMillis, notified.updateCount())
            : notified);
    return new Receipt(unixMillis, alerts);
  }

  /** Advances to the value of an object's next field, if there is one. */
  static boolean nextField(JsonParser in) {
    return in.nextToken() == JsonToken.PROPERTY_NAME && in.nextToken() != null;
  }

  private static void readAlerts(JsonParser in, Map<String, Receipt.Entry> alerts) {
    while (nextField(in)) {
      alerts.put(in.currentName(), readAlert(in));
    }
  }

  private static Receipt.Entry readAlert(JsonParser in) {
    SortedMap<String, String> labels = new TreeMap<>();
    SortedMap<String, String> annotations = new TreeMap<>();
    SortedMap<String, String> group = new TreeMap<>();
    List<SortedMap<String, String>> formerLabels = List.of();
    long notifiedAt = 0;
    int updateCount = 0;
    long startsAt = 0;
    long resolvedAt = 0;
    String generatorUrl = "";
    while (nextField(in)) {
      switch (in.currentName()) {
        case "startsAt" -> startsAt = in.getLongValue();
        case "resolvedAt" -> resolvedAt = in.getLongValue();
        case "toldAt" -> notifiedAt = in.getLongValue();
        case "updateCount" -> updateCount = in.getIntValue();
        case "group" -> readTexts(in, group);
        case "labels" -> readTexts(in, labels);
        case "formerLabels" -> formerLabels = readObjects(in);
        case "annotations" -> readTexts(in, annotations);
        case "generatorUrl" -> generatorUrl = in.getString();
        default -> in.skipChildren();
      }
    }
    return new Receipt.Entry(
        new NotifiedAlert(labels, annotations, startsAt, resolvedAt, generatorUrl, formerLabels),
        group,
        notifiedAt,
        updateCount);
  }

  /** Reads an array of flat objects, with their values as strings. */
  static List<SortedMap<String, String>> readObjects(JsonParser in) {
    List<SortedMap<String, String>> objects = new ArrayList<>();
    while (in.nextToken() == JsonToken.START_OBJECT) {
      objects.add(new TreeMap<>());
      readTexts(in, objects.getLast());
    }
    return objects;
  }

  private static void readTexts(JsonParser in, Map<String, String> texts) {
    while (nextField(in)) {
      texts.put(in.currentName(), in.getString());
    }
  }
}
