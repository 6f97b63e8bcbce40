package io.heliograph.server.config;

import io.heliograph.base.file.FileErrors;
import io.heliograph.base.file.StorageException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileSystemException;

/** A setting that prevents startup. The message is one line for the operator. */
public final class ConfigException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  /** The text with which a program exits after a failure. Only a bug shows its Java class. */
  public static String describe(Exception failure) {
    return switch (failure) {
      case FileSystemException _, UncheckedIOException _ -> FileErrors.describe(failure);
      case ConfigException _, StorageException _, IOException _ ->
          String.valueOf(failure.getMessage());
      default -> failure.toString();
    };
  }

  public ConfigException(String message) {
    super(message);
  }
}
