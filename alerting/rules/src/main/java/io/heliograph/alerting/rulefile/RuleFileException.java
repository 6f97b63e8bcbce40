package io.heliograph.alerting.rulefile;

import java.util.List;

/** Thrown for an invalid rule file. Lists all of its problems. */
public final class RuleFileException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  private final transient List<String> problems;

  /**
   * @param problems one line each, with file, position, group and rule; at least one
   */
  public RuleFileException(List<String> problems) {
    super(String.join("\n", problems));
    this.problems = List.copyOf(problems);
  }

  public List<String> problems() {
    return problems;
  }
}
