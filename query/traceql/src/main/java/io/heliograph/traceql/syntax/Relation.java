package io.heliograph.traceql.syntax;

/** How the spans of a right side are related to the spans of a left one. */
public enum Relation {
  CHILD(">"),
  DESCENDANT(">>"),
  PARENT("<"),
  ANCESTOR("<<"),
  SIBLING("~");

  private final String text;

  Relation(String text) {
    this.text = text;
  }

  /** As it is written. */
  public String text() {
    return text;
  }

  /** The relation of the left side to the right one. */
  public Relation inverse() {
    return switch (this) {
      case CHILD -> PARENT;
      case DESCENDANT -> ANCESTOR;
      case PARENT -> CHILD;
      case ANCESTOR -> DESCENDANT;
      case SIBLING -> SIBLING;
    };
  }
}
