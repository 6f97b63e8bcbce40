package io.heliograph.cli.apply;

import io.heliograph.alerting.rulefile.FileObjects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Converts between a rule file and its document. The comment {@code # heliograph_team: NAME} names
 * the owner.
 */
final class RuleFileText {
  private static final Pattern TEAM = Pattern.compile("(?m)^# heliograph_team:\\h*(\\S*)\\h*\\R");

  private RuleFileText() {}

  /** The document, which has only the file's rules. */
  static JsonNode toJson(String text) {
    Matcher team = TEAM.matcher(text);
    ObjectNode json =
        team.find() ? JsonText.object().put("team", team.group(1)) : JsonText.object();
    return json.put("text", new FileObjects(team.replaceFirst("")).rulesText());
  }

  static String of(JsonNode json) {
    String comment =
        json.has("team") ? "# heliograph_team: " + json.path("team").asString("") + "\n" : "";
    return comment + json.path("text").asString("");
  }
}
