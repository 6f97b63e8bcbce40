package io.heliograph.templates;

import io.heliograph.syntax.SyntaxException;
import java.util.Optional;
import java.util.Set;

/** A text with actions in double braces, such as {@code {{ .instance }} is down}. Thread-safe. */
public final class GoTemplate {

  private final String text;
  private final Parser.Tree tree;
  private final TimeLayouts timeLayouts = new TimeLayouts();

  private GoTemplate(String text, Parser.Tree tree) {
    this.text = text;
    this.tree = tree;
  }

  /**
   * Reads a template.
   *
   * @throws TemplateException if it makes no sense; the message begins with line and column
   */
  public static GoTemplate parse(String text, Dialect dialect) {
    try {
      return new GoTemplate(text, Parser.parse(text, dialect));
    } catch (SyntaxException e) {
      throw new TemplateException(message(e));
    }
  }

  static String message(SyntaxException mistake) {
    return mistake.line() + ":" + mistake.column() + ": " + mistake.problem();
  }

  /** The template as it was written. */
  public String text() {
    return text;
  }

  /** The members of the data that it may read; empty if it may read any. */
  public Optional<Set<String>> members() {
    return tree.members();
  }

  /**
   * Writes the text for some data.
   *
   * @param data the dot
   * @param context what the dialect's functions can ask besides their arguments
   * @throws TemplateException if a function fails or a limit is reached
   */
  public String expand(Object data, Object context) {
    return new Execution(this, context).write(data);
  }

  Parser.Tree tree() {
    return tree;
  }

  TimeLayouts timeLayouts() {
    return timeLayouts;
  }
}
