package io.heliograph.bench.process;

import com.google.common.base.Splitter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;

/** Reads Linux's /proc files. Missing values are reported as unknown. */
public final class ProcFile {

  private static final String UNKNOWN = "unknown";

  /** USER_HZ, the unit of CPU time in /proc, which is independent of the kernel's tick rate. */
  private static final long TICKS_PER_SECOND = 100;

  private static final long NANOS_PER_TICK = 1_000_000_000L / TICKS_PER_SECOND;

  /** The indexes of user and system time among the fields after the command name. */
  private static final int USER_TIME = 11;

  private static final int SYSTEM_TIME = 12;

  private static final int STEAL_TIME = 8;

  private ProcFile() {}

  /** Returns the value after {@code name:} in a file of key-value lines. */
  public static String field(String file, String name) {
    for (String line : lines(Path.of(file))) {
      int colon = line.indexOf(':');
      if (colon > 0 && line.substring(0, colon).strip().equals(name)) {
        return line.substring(colon + 1).strip();
      }
    }
    return UNKNOWN;
  }

  /** Reads a field given in {@code kB} and returns it in bytes. */
  public static OptionalLong bytes(String file, String name) {
    String text = field(file, name);
    return text.endsWith(" kB")
        ? OptionalLong.of(Long.parseLong(text.substring(0, text.length() - 3).strip()) << 10)
        : OptionalLong.empty();
  }

  /** The first word of a file of one line. */
  public static String firstWord(String file) {
    List<String> lines = lines(Path.of(file));
    return lines.isEmpty() ? UNKNOWN : lines.getFirst().split(" ", 2)[0];
  }

  /**
   * CPU time of a process or thread.
   *
   * @param stat the content of its {@code stat} file
   */
  static long cpuNanos(String stat) {
    // The command name may contain spaces and parentheses.
    String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ");
    return (Long.parseLong(fields[USER_TIME]) + Long.parseLong(fields[SYSTEM_TIME]))
        * NANOS_PER_TICK;
  }

  /** The CPU time that a hypervisor has given to other machines since the boot; 0 if unknown. */
  public static long stolenNanos() {
    List<String> lines = lines(Path.of("/proc/stat"));
    return lines.isEmpty() ? 0 : stolenNanos(lines.getFirst());
  }

  /**
   * @param totals the first line of {@code /proc/stat}
   */
  static long stolenNanos(String totals) {
    List<String> fields = Splitter.on(' ').omitEmptyStrings().splitToList(totals);
    return fields.size() > STEAL_TIME ? Long.parseLong(fields.get(STEAL_TIME)) * NANOS_PER_TICK : 0;
  }

  /** Returns the command name from a {@code stat} file. */
  static String command(String stat) {
    return stat.substring(stat.indexOf('(') + 1, stat.lastIndexOf(')'));
  }

  static List<String> lines(Path file) {
    try {
      return Files.readAllLines(file);
    } catch (IOException e) {
      // A thread may end while its file is read.
      if (Files.notExists(file)) {
        return List.of();
      }
      throw new UncheckedIOException(e);
    }
  }
}
