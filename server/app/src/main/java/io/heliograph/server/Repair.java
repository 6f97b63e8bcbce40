package io.heliograph.server;

import static java.util.Objects.requireNonNull;

import io.heliograph.server.storage.DirectoryRepair;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** The program that lets a server continue after files of its data directory were lost. */
@Command(
    name = "heliograph repair",
    description = {
      "Rebuilds lost manifests of a data directory that is not in use, and accepts the loss of the",
      "files that heliograph verify reports as missing or replaced. Put back all that you can first.",
      "Deletes nothing. Exit code: 0 repaired, 1 findings remain, 2 failed."
    },
    mixinStandardHelpOptions = true)
public final class Repair implements Callable<Integer> {

  private static final int EXIT_OK = 0;
  private static final int EXIT_FINDINGS = 1;

  @Parameters(paramLabel = "DATA_DIR", description = "the server's data-dir")
  private @Nullable Path directory;

  private Repair() {}

  /** Repairs and exits. */
  public static void main(String[] arguments) {
    CommandLine command = new CommandLine(new Repair());
    command.setParameterExceptionHandler((error, args) -> Verify.reportUnreadable(error));
    command.setExecutionExceptionHandler((error, line, result) -> Verify.reportUnreadable(error));
    System.exit(command.execute(arguments));
  }

  @Override
  public Integer call() throws IOException {
    return DirectoryRepair.run(requireNonNull(directory), Instant.now(), System.out::println) == 0
        ? EXIT_OK
        : EXIT_FINDINGS;
  }
}
