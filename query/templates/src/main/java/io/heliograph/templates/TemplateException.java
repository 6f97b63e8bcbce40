package io.heliograph.templates;

/**
 * A template that can't be read or expanded. The second may happen for every line of a log, so that
 * there is no stack trace.
 */
public final class TemplateException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  public TemplateException(String message) {
    super(message, null, false, false);
  }
}
