package io.heliograph.alerting.rulefile;

import java.util.List;

/** A rule file that can't be used, with everything that is wrong with it. */
public final class RuleFileException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  private final transient List<String> problems;

  /**
   * @param problems a line each, with file, place, group and rule; at least one
   */
  public RuleFileException(List<String> problems) {
    super(String.join("\n", problems));
    this.problems = List.copyOf(problems);
  }

  public List<String> problems() {
    return problems;
  }
}
