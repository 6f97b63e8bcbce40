package io.heliograph.documentstore;

/** The outcome of a change. It follows from the log alone, so that every server says the same. */
public sealed interface Verdict {

  /** It was made. */
  record Done(DocumentVersion version) implements Verdict {}

  /**
   * Somebody was faster: the change was made from another version than the newest.
   *
   * @param newest what the document is now; it may have been deleted
   */
  record Conflict(DocumentVersion newest) implements Verdict {}

  /** There is no such document to be changed, and never was, as far as anybody remembers. */
  record Unknown() implements Verdict {}

  /**
   * There is no room for another document.
   *
   * @param what there are too many of
   * @param most that there may be
   */
  record Full(String what, int most) implements Verdict {}

  /** The change can't be carried out as written. Callers check that before they append one. */
  record Malformed(String why) implements Verdict {}
}
