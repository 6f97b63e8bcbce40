package io.heliograph.bench.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Builds an earlier commit of this clone with its own launcher. */
public final class ReleaseBuild {

  private static final Pattern HEADING = Pattern.compile("(?m)^## (\\S+),");

  private ReleaseBuild() {}

  /** The newest release in the changelog of a clone. */
  public static String last(Path root) throws IOException {
    Matcher heading = HEADING.matcher(Files.readString(root.resolve("CHANGELOG.md")));
    if (!heading.find()) {
      throw new IOException("CHANGELOG.md names no release; pass one with --release");
    }
    return heading.group(1);
  }

  /**
   * Returns the command line of a commit's server.
   *
   * @param directory empty, or the same as in an earlier call, whose build is then reused
   */
  public static ServerCommandLine server(Path root, String commit, Path directory)
      throws IOException, InterruptedException {
    if (!Files.exists(directory.resolve(".git"))) {
      run(root, "git", "clone", "--quiet", "--shared", ".", directory.toString());
    }
    run(directory, "git", "checkout", "--quiet", "--detach", commit);
    run(directory, "./heliograph", "bench", "--version");
    return ServerCommandLine.read(directory.resolve("target/launcher/bench/server-command"));
  }

  private static void run(Path directory, String... command)
      throws IOException, InterruptedException {
    int status =
        new ProcessBuilder(command).directory(directory.toFile()).inheritIO().start().waitFor();
    if (status != 0) {
      throw new IOException(
          "'%s' failed with status %d in %s"
              .formatted(String.join(" ", command), status, directory));
    }
  }
}
