package io.heliograph.traceql.syntax;

/** The structural relation of the right operand's spans to the left operand's spans. */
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

  /** The operator's symbol. */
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
