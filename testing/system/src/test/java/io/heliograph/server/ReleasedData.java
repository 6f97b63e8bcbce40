package io.heliograph.server;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.github.luben.zstd.ZstdInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * A release's fixture: its data directory, the query program and its arguments, and the results
 * that the release returned. Immutable.
 */
final class ReleasedData {

  private static final ObjectMapper JSON = new ObjectMapper();

  private final Path release;

  ReleasedData(Path release) {
    this.release = release;
  }

  /** Makes the directory {@code data} in another one. */
  void unpack(Path into) throws IOException, InterruptedException {
    unpack("data.tar.zst", into);
  }

  /** Unpacks one of the release's files in a directory. */
  void unpack(String name, Path into) throws IOException, InterruptedException {
    Process tar =
        new ProcessBuilder("tar", "-C", into.toString(), "-xf", "-")
            .redirectOutput(ProcessBuilder.Redirect.INHERIT)
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    try (InputStream archive = open(name);
        OutputStream input = tar.getOutputStream()) {
      archive.transferTo(input);
    }
    requireSuccess("tar", tar);
  }

  /** Runs the release's queries against a server. */
  ObjectNode query(int queryPort) throws IOException, InterruptedException {
    List<String> command =
        new ArrayList<>(
            List.of("python3", release.resolveSibling("ask.py").toString(), "" + queryPort));
    command.addAll(List.of(Files.readString(release.resolve("arguments")).strip().split("\\s+")));
    Process script =
        new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
    try (InputStream answers = script.getInputStream()) {
      // To the end: a parser closes the pipe at the last brace, before the script's line end.
      byte[] json = answers.readAllBytes();
      requireSuccess("ask.py", script);
      return (ObjectNode) JSON.readTree(json);
    }
  }

  /** The results that the release returned. */
  ObjectNode answers() throws IOException {
    try (InputStream answers = open("answers.json.zst")) {
      return (ObjectNode) JSON.readTree(answers);
    }
  }

  private InputStream open(String file) throws IOException {
    return new ZstdInputStream(Files.newInputStream(release.resolve(file)));
  }

  private static void requireSuccess(String program, Process process) throws InterruptedException {
    int status = process.waitFor();
    if (status != 0) {
      throw new IllegalStateException(program + ": exit status " + status + " (expected: 0)");
    }
  }
}
