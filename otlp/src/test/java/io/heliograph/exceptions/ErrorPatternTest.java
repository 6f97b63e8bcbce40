package io.heliograph.exceptions;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.wire.Slice;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class ErrorPatternTest {

  private final ErrorPattern patterns = new ErrorPattern();

  private String of(String message) {
    return patterns.of(new Slice().wrapUtf8(message)).utf8();
  }

  @Test
  void values_becomeWildcards() {
    assertThat(of("2026-01-05 14:02:10,123 order A17 can't fill: timeout after 30ms"))
        .isEqualTo("* order * can't fill: timeout after *");
    assertThat(of("user=kim sent 'a b' to kim@example.com via /users/kim\n\tat Main.run"))
        .isEqualTo("user=* sent * to * via *");
    assertThat(of("{\"msg\": \"say \\\"hi\\\" kim\"}")).isEqualTo("{*}");
    assertThat(of("  \n ")).isEmpty();
  }

  @Test
  void anyMessage_givesAShortValidPattern() {
    List<String> parts =
        List.of("ä", "漢", "word", "7", " ", "\"", "'", "\\", "=", "[", "\n", "x".repeat(70));
    SplittableRandom random = new SplittableRandom(1);
    for (int i = 0; i < 5_000; i++) {
      StringBuilder message = new StringBuilder();
      random
          .ints(random.nextInt(200), 0, parts.size())
          .forEach(at -> message.append(parts.get(at)));
      String pattern = of(message.toString());
      assertThat(pattern).doesNotContain("7", "\uFFFD", "\n");
      assertThat(pattern.getBytes(UTF_8).length).isLessThanOrEqualTo(ErrorPattern.BYTES_MAX);
    }
  }
}
