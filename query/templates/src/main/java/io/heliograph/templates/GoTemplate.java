package io.heliograph.templates;

import io.heliograph.syntax.SyntaxException;
import java.util.Optional;
import java.util.Set;

/**
 * A parsed Go template: text with actions in double braces, such as {@code {{ .instance }} is
 * down}. Thread-safe.
 */
public final class GoTemplate {

  private final String text;
  private final Parser.Tree tree;
  private final TimeLayouts timeLayouts = new TimeLayouts();

  private GoTemplate(String text, Parser.Tree tree) {
    this.text = text;
    this.tree = tree;
  }

  /**
   * Parses a template.
   *
   * @throws TemplateException if the template is invalid; the message starts with the line and
   *     column
   */
  public static GoTemplate parse(String text, Dialect dialect) {
    try {
      return new GoTemplate(text, Parser.parse(text, dialect));
    } catch (SyntaxException e) {
      throw new TemplateException(message(e));
    }
  }

  static String message(SyntaxException error) {
    return error.line() + ":" + error.column() + ": " + error.problem();
  }

  /** Returns the template's source. */
  public String text() {
    return text;
  }

  /** Returns the members of the data that the template may read, or empty if it may read any. */
  public Optional<Set<String>> members() {
    return tree.members();
  }

  /**
   * Expands the template.
   *
   * @param data the initial value of dot
   * @param context an object that the dialect's functions can access in addition to their arguments
   * @throws TemplateException if a function fails or a limit is reached
   */
  public String expand(Object data, Object context) {
    return new TemplateExecution(this, context).write(data);
  }

  Parser.Tree tree() {
    return tree;
  }

  TimeLayouts timeLayouts() {
    return timeLayouts;
  }
}
