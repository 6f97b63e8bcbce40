package io.heliograph.cli.option;

import io.heliograph.cli.text.Formats;
import java.io.PrintWriter;
import java.util.function.Consumer;

/** Prints warnings and status messages to standard error. */
public final class Notices {

  private final Consumer<String> lines;

  public Notices(PrintWriter err) {
    this(line -> {
      err.println(line);
      err.flush();
    });
  }

  Notices(Consumer<String> lines) {
    this.lines = lines;
  }

  /** Prints a message on one line. */
  public void print(String text) {
    lines.accept(Formats.printable(text));
  }
}
