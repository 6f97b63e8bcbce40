package io.heliograph.access.gate;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.testkit.Seeds;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReceiverMaskTest {

  @ParameterizedTest
  @CsvSource({
    "https://u:p@h:1/, https://***@h:1/",
    "https://h/services/T0KEN, https://h/***",
    "http://[::1]?key=T0KEN, http://[::1]/***",
    "https://u:123/ss@h, https://***",
    "${secret:a}/T0KEN, ***",
    "${secret:a}, ${secret:a}",
    "smtp://h:587, smtp://h:587"
  })
  void url_keepsOnlyItsOrigin(String url, String shown) {
    assertThat(
            ReceiverMask.masked("{\"title\": \"a\", \"url\": \"" + url + "\", \"paused\": true}"))
        .isEqualTo("{\"title\":\"a\",\"url\":\"" + shown + "\",\"paused\":true}");
  }

  @Test
  void otherSpellingsOfAField_areMaskedToo() {
    assertThat(
            ReceiverMask.masked(
                "{\"\\u0075rl\": \"http://h/T0KEN\", \"url\": [\"http://h/T0KEN\"], \"routing_key\": \"T0KEN\"}"))
        .contains("http://h/***")
        .doesNotContain("T0KEN");
  }

  @Test
  void randomCharactersAroundAPassword_neverRevealIt() {
    SplittableRandom random = Seeds.random("ReceiverMaskTest");
    String signs = "/?#@:1a.\"\\ ";
    for (int round = 0; round < 5_000; round++) {
      StringBuilder password = new StringBuilder("T0KEN");
      for (int i = random.nextInt(4); i > 0; i--) {
        password.insert(
            random.nextBoolean() ? 0 : password.length(),
            signs.charAt(random.nextInt(signs.length())));
      }
      assertThat(ReceiverMask.masked("{\"url\": \"https://u:" + password + "@h/x\"}"))
          .doesNotContain("T0KEN");
    }
  }
}
