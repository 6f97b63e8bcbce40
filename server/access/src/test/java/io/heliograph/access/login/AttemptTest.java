package io.heliograph.access.login;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.testkit.Seeds;
import java.time.Instant;
import java.util.List;
import java.util.SplittableRandom;
import okhttp3.HttpUrl;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AttemptTest {

  private static final Instant NOW = Instant.parse("2026-01-01T00:00:00.5Z");

  @ParameterizedTest
  @ValueSource(strings = {"/", "/trace/ab#span", "/logs?q=a\\d+//%20{b}&url=http://example.com/"})
  void page_of_this_server_is_kept(String next) {
    Attempt attempt = Attempt.begin(NOW, next);

    assertThat(attempt.next()).isEqualTo(next);
    assertThat(Attempt.parse(attempt.serialize())).contains(attempt);
    assertThat(attempt.toString()).doesNotContain(attempt.secret());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "logs",
        "?a",
        "//example.com",
        "/\\example.com",
        "/\t/example.com",
        "/.//example.com",
        "https://example.com/",
        "javascript:void(0)",
        "/a?\r\nb: c",
        "/auth/login"
      })
  void anything_else_is_the_home_page(String next) {
    assertThat(Attempt.begin(NOW, next).next()).isEqualTo("/");
  }

  @Test
  void query_too_long_for_a_cookie_is_dropped() {
    assertThat(Attempt.begin(NOW, "/logs?q=" + "a".repeat(2_000)).next()).isEqualTo("/logs");
  }

  /** OkHttp resolves URLs as browsers do, backslashes included. No request is sent. */
  @Test
  void random_next_stays_on_this_server() {
    SplittableRandom random = Seeds.random("AttemptTest.next");
    HttpUrl base = HttpUrl.get("https://example.org/auth/callback");
    List<String> parts =
        List.of("/", "/", "\\", "\t", "\n", " ", ".", "?", "#", "@", "%2f", "http:", "a", "／");
    for (int i = 0; i < 20_000; i++) {
      StringBuilder next = new StringBuilder();
      random.ints(random.nextInt(6), 0, parts.size()).forEach(at -> next.append(parts.get(at)));

      assertThat(String.valueOf(base.resolve(Attempt.ownPath(next.toString()))))
          .as("%s", next)
          .startsWith("https://example.org/");
    }
  }

  @Test
  void corrupt_cookie_is_no_attempt_or_one_that_can_be_used() {
    SplittableRandom random = Seeds.random("AttemptTest.cookie");
    for (int i = 0; i < 5_000; i++) {
      StringBuilder text = new StringBuilder(Attempt.begin(NOW, "/logs?q=a").serialize());
      int at = random.nextInt(text.length());
      text.replace(
          at,
          at + random.nextInt(3),
          Character.toString(random.nextInt(128)).repeat(random.nextInt(4)));

      Attempt.parse(text.toString())
          .ifPresent(attempt -> {
            assertThat(attempt.next()).matches("/([^/\\\\].*)?");
            assertThat(attempt.verifier().getValue()).hasSize(43);
            assertThat(attempt.isExpired(attempt.started())).isFalse();
          });
    }
  }
}
