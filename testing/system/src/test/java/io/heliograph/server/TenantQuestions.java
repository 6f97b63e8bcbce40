package io.heliograph.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses {@code tenant-questions.txt}, which documents its own format. */
public final class TenantQuestions {

  private static final Pattern VARIABLE = Pattern.compile("\\$(\\w+)");

  private TenantQuestions() {}

  public enum Kind {
    DATA,
    SECRET,
    SAME,
    SERVER,
    TAIL,
    ENDLESS
  }

  /**
   * A question.
   *
   * @param subject a gRPC method, or an HTTP path with {@code :} for each parameter
   * @param request JSON, or a path with its parameters
   */
  public record Question(Kind kind, String subject, String request) {

    public boolean isHttp() {
      return subject.startsWith("/");
    }

    /** The question with values for its variables. */
    public Question with(Map<String, String> variables) {
      return new Question(
          kind,
          subject,
          VARIABLE
              .matcher(request)
              .replaceAll(variable ->
                  Matcher.quoteReplacement(
                      Objects.requireNonNull(variables.get(variable.group(1)), variable.group()))));
    }
  }

  public static List<Question> all() throws IOException {
    try (InputStream file = TenantQuestions.class.getResourceAsStream("/tenant-questions.txt")) {
      return new String(Objects.requireNonNull(file).readAllBytes(), UTF_8)
          .lines()
          .filter(line -> !line.isEmpty() && !line.startsWith("#"))
          .map(TenantQuestions::question)
          .toList();
    }
  }

  private static Question question(String line) {
    String[] parts = line.split(" ", 3);
    return new Question(
        Kind.valueOf(parts[0].toUpperCase(Locale.ROOT)),
        parts[1],
        parts[2].startsWith("?") ? parts[1] + parts[2] : parts[2]);
  }
}
