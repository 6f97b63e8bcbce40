package io.heliograph.cli.option;

import io.heliograph.api.v1.QueryStatistics;
import io.heliograph.cli.text.Texts;
import java.io.PrintWriter;

/** The notices that accompany an answer, on standard error. */
public final class Notices {

  private final PrintWriter err;

  public Notices(PrintWriter err) {
    this.err = err;
  }

  /** Says why an answer is not whole. */
  public void incomplete(QueryStatistics statistics) {
    for (String warning : statistics.getWarningsList()) {
      say("incomplete: " + warning);
    }
  }

  /** Says something in one line. */
  public void say(String text) {
    err.println(Texts.printable(text));
    err.flush();
  }
}
