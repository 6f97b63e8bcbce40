package io.heliograph.access.credential;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.heliograph.access.Grant;
import io.heliograph.access.Identity;
import io.heliograph.access.Permission;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Converts credentials to and from JSON documents. */
public final class CredentialJson {

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final int VERSION = 1;

  private CredentialJson() {}

  public static String write(Credential credential) {
    ObjectNode json =
        JSON.createObjectNode()
            .put("version", VERSION)
            .put("kind", credential.kind().name())
            .put("principal", credential.identity().principal())
            .put("sha256", credential.hash())
            .put("created", credential.created().toString())
            .put("origin", credential.origin());
    credential.identity().end().ifPresent(end -> json.put("end", end.toString()));
    ArrayNode grants = json.putArray("grants");
    for (Grant grant : credential.identity().grants()) {
      ObjectNode written = grants.addObject();
      grant.rights().stream()
          .sorted()
          .map(Permission::name)
          .forEach(written.putArray("rights")::add);
      grant.tenants().stream().sorted().forEach(written.putArray("tenants")::add);
    }
    return json.toString();
  }

  /**
   * Parses the output of {@link #write}.
   *
   * @throws IllegalArgumentException if the JSON is invalid or has another format version
   */
  public static Credential read(String id, String text) {
    try {
      JsonNode json = JSON.readTree(text);
      if (json.required("version").asInt() != VERSION) {
        throw new IllegalArgumentException(
            "version: " + json.get("version") + " (expected: " + VERSION + ")");
      }
      return new Credential(
          Credential.Kind.valueOf(json.required("kind").asText()),
          new Identity(
              json.required("principal").asText(),
              id,
              list(json, "grants").map(CredentialJson::grant).toList(),
              Optional.ofNullable(json.get("end")).map(end -> Instant.parse(end.asText()))),
          json.required("sha256").asText(),
          Instant.parse(json.required("created").asText()),
          json.required("origin").asText());
    } catch (JsonProcessingException | DateTimeException e) {
      throw new IllegalArgumentException("invalid credential: " + e.getClass().getSimpleName(), e);
    }
  }

  private static Grant grant(JsonNode json) {
    return new Grant(
        list(json, "rights")
            .map(permission -> Permission.valueOf(permission.asText()))
            .collect(Collectors.toSet()),
        list(json, "tenants").map(JsonNode::asText).collect(Collectors.toSet()));
  }

  /** Rejects other types instead of reading them as an empty list, which means all tenants. */
  private static Stream<JsonNode> list(JsonNode json, String name) {
    if (!json.path(name).isArray()) {
      throw new IllegalArgumentException(name + ": " + json.get(name) + " (expected: a list)");
    }
    return json.get(name).valueStream();
  }
}
