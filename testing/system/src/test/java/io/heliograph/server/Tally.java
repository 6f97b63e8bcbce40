package io.heliograph.server;

import io.heliograph.testkit.Seeds;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/** Statistics of a successful crash test, aggregated by {@code ./heliograph soak}. */
public final class Tally {

  /** System property: the file that lines are added to. */
  private static final String FILE = "heliograph.test.tally";

  private Tally() {}

  /**
   * Prints a line and adds it to the file, if there is one: what, how many, items acknowledged and
   * found once, seed.
   */
  @SuppressWarnings("SystemOut") // a test run shows what it proved
  public static void note(String kind, long count, long items) {
    String seed = HexFormat.of().toHexDigits(Seeds.seed());
    System.out.println(
        kind + ": " + count + ", items acknowledged and found once: " + items + ", seed " + seed);
    add(kind + "\t" + count + "\t" + items + "\t" + seed + "\n");
  }

  /** Prints a line and adds it to the file, if there is one: what was seen, and how often. */
  @SuppressWarnings("SystemOut") // a test run shows what it proved
  public static void note(String kind, long count) {
    System.out.println(kind + ": " + count);
    add(kind + "\t" + count + "\n");
  }

  private static void add(String line) {
    @Nullable String file = System.getProperty(FILE);
    if (file != null) {
      append(Path.of(file), line);
    }
  }

  private static void append(Path file, String line) {
    try {
      Files.writeString(file, line, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
