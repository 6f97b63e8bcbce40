package io.heliograph.access.login;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LoginConfigTest {

  @ParameterizedTest
  @CsvSource({
    "https://provider.test, true",
    "http://LOCALHOST:8080, true",
    "http://127.0.0.2, true",
    "http://[::1], true",
    "http://provider.test, false",
    "http://localhost.provider.test, false",
    "http://192.0.2.1, false",
    "ftp://localhost, false",
    "https:path, false"
  })
  void secrets_are_sent_only_over_https_or_to_loopback(URI address, boolean isProtected) {
    assertThat(LoginConfig.isProtected(address)).isEqualTo(isProtected);
  }

  @Test
  void client_is_printed_without_its_secret() {
    assertThat(new LoginConfig.Client("heliograph", "s3cret", List.of())).hasToString("heliograph");
  }
}
