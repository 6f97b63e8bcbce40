package io.heliograph.server.storage;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** A process that runs a {@link StorageLife}. Confined to one thread. */
final class StorageProcess implements AutoCloseable {

  /** The shell's exit code for SIGKILL. */
  private static final int EXIT_KILLED = 128 + 9;

  private final Process process;
  private final Path errors;
  private final DataInputStream signs;

  private StorageProcess(Process process, Path errors) {
    this.process = process;
    this.errors = errors;
    this.signs = new DataInputStream(new BufferedInputStream(process.getInputStream()));
  }

  /**
   * Starts a process and does not wait for it.
   *
   * @param errors the file for the process's error output
   */
  static StorageProcess start(List<String> command, Path errors) throws IOException {
    return new StorageProcess(
        new ProcessBuilder(command).redirectError(errors.toFile()).start(), errors);
  }

  /** Waits for the next sign of life; none when the process is gone and all were read. */
  Optional<LifeSign> next() throws IOException {
    try {
      return Optional.of(LifeSign.read(signs));
    } catch (EOFException e) {
      return Optional.empty();
    }
  }

  /** Sends SIGKILL. Earlier messages can still be read. */
  void kill() {
    // Process.destroyForcibly would close the pipe.
    process.toHandle().destroyForcibly();
  }

  /** Requests a graceful stop of the process. */
  void stop() {
    try {
      process.getOutputStream().close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Waits for the process to exit, and checks that it exited as requested. */
  void awaitEnd(boolean isKilled) throws IOException, InterruptedException {
    int expected = isKilled ? EXIT_KILLED : 0;
    int status = process.waitFor();
    if (status != expected) {
      throw new AssertionError(
          "exit status: " + status + " (expected: " + expected + ")\n" + Files.readString(errors));
    }
  }

  /** Kills the process if it is still there. */
  @Override
  public void close() {
    process.destroyForcibly();
  }
}
