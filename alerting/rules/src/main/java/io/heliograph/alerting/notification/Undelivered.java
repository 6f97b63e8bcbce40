package io.heliograph.alerting.notification;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.ObjectWriteContext;

/**
 * The part of a tenant's delivery state that only the leader sees, and that other servers need. See
 * docs/format/alert-receipts.md. Immutable.
 */
record Undelivered(List<ReceiverFailure> failures, List<Ended> ended) {

  static final Undelivered NONE = new Undelivered(List.of(), List.of());

  /** Later items are omitted, because a document is limited to 1 MiB. */
  private static final int BYTES_MAX = 800 << 10;

  /**
   * A source with an undelivered resolution and no firing alert. Nothing reports a closed incident
   * or a deleted rule after a restart, so their receipts would never be read again.
   *
   * @param team the team whose receivers wait for it; empty for the tenant's
   * @param source has no alerts, and the time of its last resolution
   */
  record Ended(String team, AlertSource source) {}

  /** The team and key of each ended source. */
  Set<List<String>> endedKeys() {
    return ended.stream()
        .map(one -> List.of(one.team, one.source.key()))
        .collect(Collectors.toSet());
  }

  String toJson() {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (JsonGenerator out = ReceiptJson.JSON.createGenerator(ObjectWriteContext.empty(), bytes)) {
      out.writeStartObject();
      out.writeArrayPropertyStart("failures");
      for (ReceiverFailure failure : failures) {
        write(failure, out);
      }
      out.writeEndArray();
      out.writeArrayPropertyStart("ended");
      for (int i = 0; i < ended.size() && bytes.size() < BYTES_MAX; i++) {
        write(ended.get(i), out);
      }
      out.writeEndArray();
      out.writeEndObject();
    }
    return bytes.toString(UTF_8);
  }

  private static void write(ReceiverFailure failure, JsonGenerator out) {
    out.writeStartObject();
    out.writeStringProperty("receiver", failure.receiver());
    out.writeStringProperty("team", failure.team());
    out.writeNumberProperty("since", failure.sinceUnixMillis());
    out.writeStringProperty("error", failure.error());
    out.writeEndObject();
  }

  private static void write(Ended one, JsonGenerator out) {
    out.writeStartObject();
    out.writeStringProperty("team", one.team);
    ReceiptJson.writeFields(one.source, out);
    out.writeBooleanProperty("isRule", one.source.isRule());
    out.writeNumberProperty("resolvedAt", one.source.unixMillis());
    out.writeEndObject();
  }

  /** Returns {@link #NONE} for invalid JSON. The next attempts find the failures again. */
  static Undelivered read(String json) {
    List<ReceiverFailure> failures = new ArrayList<>();
    List<Ended> ended = new ArrayList<>();
    try (JsonParser in = ReceiptJson.JSON.createParser(ObjectReadContext.empty(), json)) {
      in.nextToken();
      while (ReceiptJson.nextField(in)) {
        switch (in.currentName()) {
          case "failures" ->
              ReceiptJson.readObjects(in).forEach(fields -> failures.add(failure(fields)));
          case "ended" -> ReceiptJson.readObjects(in).forEach(fields -> ended.add(ended(fields)));
          default -> in.skipChildren();
        }
      }
      return new Undelivered(failures, ended);
    } catch (JacksonException | NumberFormatException e) {
      return NONE;
    }
  }

  private static ReceiverFailure failure(Map<String, String> fields) {
    return new ReceiverFailure(
        fields.getOrDefault("receiver", ""),
        fields.getOrDefault("team", ""),
        Long.parseLong(fields.getOrDefault("since", "")),
        fields.getOrDefault("error", ""));
  }

  private static Ended ended(Map<String, String> fields) {
    return new Ended(
        fields.getOrDefault("team", ""),
        ReceiptJson.source(
            Boolean.parseBoolean(fields.get("isRule")),
            fields,
            Long.parseLong(fields.getOrDefault("resolvedAt", ""))));
  }
}
