package io.heliograph.documentstore;

/** The outcome of a change. It depends only on the log, so all servers agree. */
public sealed interface ChangeResult {

  /** The change was applied. */
  record Done(DocumentVersion version) implements ChangeResult {}

  /**
   * An optimistic locking conflict: the change was not based on the newest version.
   *
   * @param newest the document's current version, which may be a deletion
   */
  record Conflict(DocumentVersion newest) implements ChangeResult {}

  /** The document to change does not exist and has no retained history. */
  record Unknown() implements ChangeResult {}

  /**
   * A limit prevents another document.
   *
   * @param resource the limited resource
   * @param max the limit
   */
  record Full(String resource, int max) implements ChangeResult {}

  /** The change is invalid. Callers validate changes before they append them. */
  record Malformed(String reason) implements ChangeResult {}
}
