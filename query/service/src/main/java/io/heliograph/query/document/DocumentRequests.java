package io.heliograph.query.document;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.heliograph.base.text.ShortText;
import io.heliograph.documentstore.DocumentChange;
import io.heliograph.documentstore.DocumentKey;
import io.heliograph.documentstore.JsonObject;
import io.heliograph.query.call.ApiErrors;
import io.heliograph.query.team.TeamSecrets;
import java.util.UUID;
import java.util.regex.Pattern;

/**
 * Validates requests before they reach the ingest log. Errors are INVALID_ARGUMENT and name the
 * field.
 */
public final class DocumentRequests {

  private static final Pattern REQUEST_ID = Pattern.compile("[0-9A-Fa-f]{32}");

  private DocumentRequests() {}

  static DocumentKey key(io.heliograph.api.v1.DocumentKey given) {
    require(
        DocumentKey.isKind(given.getKind()), "key.kind", given.getKind(), DocumentKey.KIND_RULE);
    require(
        DocumentKey.isName(given.getName()), "key.name", given.getName(), DocumentKey.NAME_RULE);
    require(
        DocumentKey.isOwner(given.getOwner()),
        "key.owner",
        given.getOwner(),
        DocumentKey.OWNER_RULE);
    DocumentKey key = new DocumentKey(given.getKind(), given.getName(), given.getOwner());
    if (key.isSecret() || key.isSecretBinding()) {
      throw ApiErrors.invalid("key.kind", "'" + key.kind() + "' is reserved; use SecretService");
    }
    if (key.equals(DocumentKey.ofTeamDeletion(key.name()))) {
      throw ApiErrors.invalid("key.kind", "'" + key.kind() + "' is reserved for the server");
    }
    if (key.isNote()) {
      throw ApiErrors.invalid("key.kind", "'" + key.kind() + "' is reserved; use NoteService");
    }
    if (key.kind().equals(DocumentKey.INCIDENT_WORK)) {
      throw ApiErrors.invalid("key.kind", "'" + key.kind() + "' is reserved; use IncidentService");
    }
    return key.kind().equals(DocumentKey.TEAM) && !key.isPrivate()
        ? DocumentKey.ofTeam(key.name())
        : key;
  }

  /** The key of a secret that the caller may change. */
  static DocumentKey secretKey(String name) {
    require(DocumentKey.isName(name), "name", name, DocumentKey.NAME_RULE);
    TeamSecrets.check(name);
    return DocumentKey.ofSecret(name);
  }

  static DocumentKey noteKey(String id) {
    require(DocumentKey.isName(id), "id", id, "the ID of a note");
    return DocumentKey.ofNote(id);
  }

  private static void require(boolean isValid, String field, String value, String rule) {
    if (!isValid) {
      throw ApiErrors.invalid(field, "'" + ShortText.of(value, 80) + "' (expected: " + rule + ")");
    }
  }

  /** Rejects the tenants that are reserved for the server. */
  public static void checkWritable(String tenant) {
    if (tenant.startsWith("_")) {
      throw ApiErrors.invalid(
          "x-scope-orgid",
          "'" + tenant + "' is reserved: tenant names that start with _ are internal");
    }
  }

  static void checkJson(String json) {
    int sizeBytes =
        json.length() > DocumentChange.JSON_BYTES_MAX ? json.length() : json.getBytes(UTF_8).length;
    if (sizeBytes > DocumentChange.JSON_BYTES_MAX) {
      throw ApiErrors.invalid(
          "json", sizeBytes + " bytes (expected: at most " + DocumentChange.JSON_BYTES_MAX + ")");
    }
    JsonObject.defect(json)
        .ifPresent(defect -> {
          throw ApiErrors.invalid("json", defect + " (expected: a JSON object)");
        });
  }

  /** Returns the client's request ID, or a random one if it sent none. */
  public static UUID requestId(String given) {
    if (given.isEmpty()) {
      return UUID.randomUUID();
    }
    if (!REQUEST_ID.matcher(given).matches()) {
      throw ApiErrors.invalid(
          "request_id",
          "'" + ShortText.of(given, 80) + "' (expected: 32 hexadecimal digits, or none)");
    }
    return new UUID(
        Long.parseUnsignedLong(given, 0, 16, 16), Long.parseUnsignedLong(given, 16, 32, 16));
  }
}
