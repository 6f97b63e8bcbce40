package io.heliograph.templates;

/**
 * Thrown when a template cannot be parsed or expanded. It has no stack trace, because expansion may
 * fail for every log line.
 */
public final class TemplateException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  public TemplateException(String message) {
    super(message, null, false, false);
  }
}
