package io.heliograph.cli.text;

import java.io.PrintWriter;
import java.util.function.Consumer;

/** A page on standard output, with blank lines between sections. */
public final class TerminalPage implements Page {

  /** The width of a standard terminal. */
  private static final int VALUE_COLUMNS = 80;

  private final PrintWriter out;
  private final Terminal terminal;
  private final int rowsMax;
  private final Consumer<String> omissions;
  private boolean isStarted;

  /** Creates a page that shows all rows. */
  public TerminalPage(PrintWriter out, Terminal terminal) {
    this(out, terminal, Integer.MAX_VALUE, out::println);
  }

  /**
   * @param rowsMax the limit for each {@link Listing}
   * @param omissions receives a sentence for each listing that lacks rows
   */
  public TerminalPage(PrintWriter out, Terminal terminal, int rowsMax, Consumer<String> omissions) {
    this.out = out;
    this.terminal = terminal;
    this.rowsMax = rowsMax;
    this.omissions = omissions;
  }

  @Override
  public Terminal terminal() {
    return terminal;
  }

  @Override
  public int valueColumns() {
    return terminal.columns() == 0 ? 0 : VALUE_COLUMNS;
  }

  @Override
  public void title(String text) {
    if (isStarted) {
      out.println();
    }
    line(terminal.bold(text));
  }

  @Override
  public void line(String text) {
    isStarted = true;
    out.println(text);
  }

  @Override
  public void list(Listing listing) {
    table(listing.first(rowsMax));
    out.flush();
    listing.omission(rowsMax).ifPresent(omissions);
  }

  @Override
  public void table(Table table) {
    // Scripts parse the numbers in piped output, which has only the notice.
    if (terminal.columns() > 0) {
      table.markLowerBounds();
    }
    table.lines(terminal.columns(), terminal::bold).forEach(this::line);
  }
}
