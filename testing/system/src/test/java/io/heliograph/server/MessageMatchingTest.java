package io.heliograph.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.testkit.Repository;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Rewording a warning or an error must not change behaviour. This test searches the product's
 * sources for the usual ways of testing such a text. It does not follow a text through variables.
 */
class MessageMatchingTest {
  private static final List<String> TEXTS =
      List.of("arning", "getMessage()", "getDescription()", "error.message", "failure.message");

  /** Follows one of the {@link #TEXTS}. */
  private static final Pattern TEST =
      Pattern.compile(
          "(s(List)?(\\(\\))?(\\s*\\.stream\\(\\))?\\s*\\.\\w+\\(\\(?\\w+\\)? [-=]>\\s*!?(one|text|it|w))?"
              + "(\\.text\\(\\))?\\)?\\s*"
              + "\\.(contains|includes|startsWith|endsWith|match|matches|find|lookingAt)\\(");

  /** The reader of an older shard's rejection, and those of other programs' messages. */
  private static final Set<String> EXEMPT =
      Set.of(
          "ShardProtocol.java",
          "Events.java",
          "PrometheusHistory.java",
          "TopicException.java",
          "BackChannel.java");

  private static final Set<String> SKIPPED_DIRECTORIES =
      Set.of("target", "node_modules", "generated", "test", "testing", "bench", "evaluation");

  @Test
  void noSource_testsTheTextOfAMessage() throws IOException {
    List<String> matching = new ArrayList<>();
    search(Repository.resolve(""), matching);

    assertThat(matching)
        .as("files that test a message's text; use a WarningKind, an exception type or a status")
        .containsExactlyInAnyOrderElementsOf(EXEMPT);
  }

  @Test
  void usualForms_areFound() {
    assertThat(
            List.of(
                "warning.text().startsWith(NOTICE)",
                "REASON.matcher(warning.text()).find()",
                "found.getWarningsList().stream().anyMatch(one -> one.contains(LIMIT))",
                "String.valueOf(e.getMessage()).contains(LIMIT)",
                "warnings.some((one) => one.startsWith(SAMPLED))",
                "error.message.includes(BUSY)"))
        .allMatch(MessageMatchingTest::testsAText);
  }

  private static void search(Path directory, List<String> matching) throws IOException {
    try (Stream<Path> entries = Files.list(directory)) {
      for (Path entry : entries.toList()) {
        String name = entry.getFileName().toString();
        if (name.endsWith(".java") || name.endsWith(".ts") || name.endsWith(".tsx")) {
          if (!name.contains(".test.") && testsAText(Files.readString(entry))) {
            matching.add(name);
          }
        } else if (!name.startsWith(".") && !isSkipped(entry) && Files.isDirectory(entry)) {
          search(entry, matching);
        }
      }
    }
  }

  /** A Java package may have any name. */
  private static boolean isSkipped(Path entry) {
    return SKIPPED_DIRECTORIES.contains(entry.getFileName().toString())
        && !entry.toString().contains("/src/main/");
  }

  private static boolean testsAText(String source) {
    for (String text : TEXTS) {
      for (int at = source.indexOf(text); at >= 0; at = source.indexOf(text, at + 1)) {
        if (TEST.matcher(source).region(at + text.length(), source.length()).lookingAt()) {
          return true;
        }
      }
    }
    return false;
  }
}
