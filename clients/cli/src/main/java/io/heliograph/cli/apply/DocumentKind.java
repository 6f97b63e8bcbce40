package io.heliograph.cli.apply;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;
import io.heliograph.api.v1.AlertReceiver;
import io.heliograph.api.v1.AlertRule;
import io.heliograph.api.v1.JobSchedule;
import io.heliograph.api.v1.RetentionRule;
import io.heliograph.api.v1.Slo;
import io.heliograph.api.v1.Team;
import io.heliograph.cli.text.Json;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The kinds of documents that files can define, in the order in which they are written. */
enum DocumentKind {
  TEAM("access-team", Team.getDefaultInstance(), "services"),
  RECEIVER("alert-receiver", AlertReceiver.getDefaultInstance(), "type"),
  RULE("alert-rule", AlertRule.getDefaultInstance(), "expression"),
  RULE_FILE("rule-file", null),
  SLO("slo", Slo.getDefaultInstance(), "targetPercent", "target_percent"),
  JOB_SCHEDULE("job-schedule", JobSchedule.getDefaultInstance(), "cron"),
  RETENTION_RULE("retention-rule", RetentionRule.getDefaultInstance(), "signal"),
  DASHBOARD("dashboard", null, "panels");

  private final String text;

  @SuppressWarnings("ImmutableEnumChecker") // messages are immutable
  private final @Nullable Message prototype;

  @SuppressWarnings("ImmutableEnumChecker") // an immutable list
  private final List<String> identifyingMembers;

  DocumentKind(String text, @Nullable Message prototype, String... identifyingMembers) {
    this.text = text;
    this.prototype = prototype;
    this.identifyingMembers = List.of(identifyingMembers);
  }

  static Optional<DocumentKind> named(String text) {
    return Arrays.stream(values()).filter(kind -> kind.text.equals(text)).findFirst();
  }

  /** Recognizes Heliograph's JSON by a member that only one kind has. */
  static Optional<DocumentKind> of(JsonNode json) {
    return Arrays.stream(values())
        .filter(kind -> kind != TEAM || !json.has("panels"))
        .filter(kind -> kind.identifyingMembers.stream().anyMatch(json::has))
        .findFirst();
  }

  /**
   * Respells JSON as the API does, so that equal documents compare as equal.
   *
   * @throws IllegalArgumentException if a member is unknown or has the wrong type
   */
  JsonNode normalize(JsonNode json) {
    if (this == DASHBOARD && Dashboards.isGrafana(json)) {
      return Dashboards.unwrapped(json);
    }
    if (this == RULE_FILE) {
      // A stored rule file may still have the other objects of a manifest.
      return RuleFileText.toJson(comparable(json));
    }
    return prototype == null
        ? json
        : JsonText.parse(Json.of(merge(json, prototype.newBuilderForType())));
  }

  static <B extends Message.Builder> B merge(JsonNode json, B message) {
    try {
      JsonFormat.parser().merge(json.toString(), message);
      return message;
    } catch (InvalidProtocolBufferException e) {
      String path = invalidMember(json, message.getDescriptorForType());
      String reason =
          String.valueOf(e.getMessage())
              .replaceFirst("^[\\w.]+Exception: ", "")
              .replaceFirst("^Cannot find field.*", "unknown member")
              .replaceFirst("^Not a double value", "not a number")
              .replaceFirst("^Not an u?int\\d+ value", "not a whole number in range");
      throw new IllegalArgumentException(
          path.isEmpty() ? reason : path.substring(1) + ": " + reason, e);
    }
  }

  /** Protobuf's errors name no member. Returns a path such as {@code .routes[1].name}, or none. */
  private static String invalidMember(JsonNode json, Descriptor type) {
    for (int i = 0; json.isArray() && i < json.size(); i++) {
      String path = invalidMember(json.path(i), type);
      if (!path.isEmpty()) {
        return "[" + i + "]" + path;
      }
    }
    for (var member : json.properties()) {
      String name = member.getKey();
      try {
        JsonFormat.parser()
            .merge(
                JsonText.object().set(name, member.getValue()).toString(),
                DynamicMessage.newBuilder(type));
      } catch (InvalidProtocolBufferException e) {
        return "."
            + name
            + type.getFields().stream()
                .filter(field -> field.getName().equals(name) || field.getJsonName().equals(name))
                .filter(
                    field -> field.getType() == FieldDescriptor.Type.MESSAGE && !field.isMapField())
                .map(field -> invalidMember(member.getValue(), field.getMessageType()))
                .findFirst()
                .orElse("");
      }
    }
    return "";
  }

  /** The text that is compared, and shown in a difference. */
  String comparable(JsonNode json) {
    if (this == TEAM && json instanceof ObjectNode team) {
      // The server maintains this member.
      return JsonText.sorted(team.deepCopy().without("namespaced"));
    }
    return this == RULE_FILE ? RuleFileText.of(json) : JsonText.sorted(json);
  }

  /** The kind's name in the API. */
  @Override
  public String toString() {
    return text;
  }
}
