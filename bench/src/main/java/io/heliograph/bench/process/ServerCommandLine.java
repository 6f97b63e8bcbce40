package io.heliograph.bench.process;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * The launcher's command line for the server: JVM options, class path and main class. Immutable.
 *
 * @param words the command line, without the server's own options
 */
public record ServerCommandLine(List<String> words) {

  public ServerCommandLine {
    words = List.copyOf(words);
    if (!words.contains("-cp")) {
      throw new IllegalArgumentException("server command: " + words + " (expected: with -cp)");
    }
  }

  /** Reads the file that the launcher wrote, with one argument per line. */
  public static ServerCommandLine read(Path file) throws IOException {
    return new ServerCommandLine(Files.readAllLines(file));
  }

  /** Returns the command line with the given server options. */
  public List<String> with(List<String> options) {
    List<String> command = new ArrayList<>(words);
    command.addAll(options);
    return command;
  }

  /**
   * Returns a command line that runs another main class with the server's JVM options, and with the
   * server's classes before those of the benchmarks.
   */
  public List<String> hosting(Class<?> main, List<String> arguments) {
    String server = words.get(words.indexOf("-cp") + 1);
    String classes = server + File.pathSeparator + System.getProperty("java.class.path");
    int classPath = words.indexOf("-cp");
    List<String> command = new ArrayList<>(words.subList(0, classPath));
    // JVM options may also appear between the class path and the main class.
    for (String word : words.subList(classPath + 2, words.size())) {
      if (word.startsWith("-")) {
        command.add(word);
      }
    }
    command.addAll(List.of("-cp", classes, main.getName()));
    command.addAll(arguments);
    return command;
  }
}
