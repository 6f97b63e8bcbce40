package io.heliograph.cli.apply;

import io.heliograph.syntax.file.FilePosition;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A document as a file defines it.
 *
 * @param json the normalized content
 * @param path see {@link DocumentNames#path}; empty if the name does not come from the file
 * @param writtenJson the text of the file; empty if the file has another format
 */
record Definition(DocumentId id, JsonNode json, String file, String path, String writtenJson) {

  /** This definition under the name that only its file can have. */
  Definition qualified() {
    return path.isEmpty()
        ? this
        : new Definition(
            new DocumentId(id.kind(), DocumentNames.qualified(path)),
            json,
            file,
            path,
            writtenJson);
  }

  /** A file that names no team keeps the owner of its document, as the server does. */
  Definition withDefaultTeam(String team) {
    return team.isEmpty() || json.has("team")
        ? this
        : new Definition(
            id, ((ObjectNode) json.deepCopy()).put("team", team), file, path, writtenJson);
  }

  /** Prefixes a validation error with the file and the position of its subject. */
  String problem(String message) {
    FilePosition position = JsonText.locate(writtenJson, message);
    return file + ": " + position + ": " + message;
  }
}
