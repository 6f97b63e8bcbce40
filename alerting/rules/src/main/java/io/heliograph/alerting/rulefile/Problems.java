package io.heliograph.alerting.rulefile;

import io.heliograph.syntax.file.FilePosition;
import io.heliograph.syntax.file.FileSyntaxException;
import java.util.ArrayList;
import java.util.List;

/** Collects a file's problems, so that all are reported at once. Confined to one thread. */
final class Problems {

  private final String file;
  private final List<String> lines = new ArrayList<>();

  Problems(String file) {
    this.file = file;
  }

  void report(FilePosition position, String problem) {
    lines.add(file + ": " + position + ": " + problem);
  }

  /**
   * @param where the location in the file, such as the rule
   */
  void report(String where, FileSyntaxException problem) {
    report(problem.position(), where + problem.problem());
  }

  int count() {
    return lines.size();
  }

  /**
   * @throws RuleFileException if any problem was reported
   */
  void requireNone() {
    if (!lines.isEmpty()) {
      throw new RuleFileException(lines);
    }
  }
}
