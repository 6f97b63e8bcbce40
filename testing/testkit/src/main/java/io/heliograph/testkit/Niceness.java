package io.heliograph.testkit;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reads the priority of a thread, on Linux only. */
public final class Niceness {
  /** Among the fields after the thread's name. */
  private static final int NICE_FIELD = 16;

  private Niceness() {}

  /** The calling thread's nice value, as the operating system reports it. */
  public static int niceness() {
    try {
      String stat = Files.readString(Path.of("/proc/thread-self/stat"));
      return Integer.parseInt(stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1)[NICE_FIELD]);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
