package io.heliograph.server;

import static org.junit.jupiter.api.Assumptions.abort;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds and signals the programs that tests run. */
final class Programs {

  private Programs() {}

  /** The first program on the PATH with one of these names. Skips the test if there is none. */
  @SuppressWarnings("SystemOut") // a skipped test must say so
  static Path installed(String... names) {
    Optional<Path> program =
        Stream.of(System.getenv("PATH").split(File.pathSeparator))
            .flatMap(folder -> Stream.of(names).map(name -> Path.of(folder, name)))
            .filter(Files::isExecutable)
            .findFirst();
    if (program.isEmpty()) {
      System.out.println("skipped: no " + names[0]);
      return abort("no " + names[0]);
    }
    return program.get().toAbsolutePath();
  }

  /** Sends a signal such as STOP or CONT. */
  static void signal(Process process, String name) throws IOException, InterruptedException {
    String command = "kill -" + name + " " + process.pid();
    if (new ProcessBuilder("sh", "-c", command).start().waitFor() != 0) {
      throw new IllegalStateException("failed: " + command);
    }
  }
}
