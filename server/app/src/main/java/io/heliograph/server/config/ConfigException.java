package io.heliograph.server.config;

/** A setting that prevents startup. The message is one line for the operator. */
public final class ConfigException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  public ConfigException(String message) {
    super(message);
  }
}
