package io.heliograph.access.gate;

import static org.assertj.core.api.Assertions.assertThat;

import com.linecorp.armeria.common.RequestHeaders;
import io.heliograph.access.TestRequests;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AllowedOriginsTest {
  private static final AllowedOrigins ORIGINS =
      new AllowedOrigins(
          Optional.of(URI.create("https://Heliograph.test:443/base")),
          List.of("https://Shop.test"));

  @ParameterizedTest
  @CsvSource({
    "POST, same-origin, cors, false",
    "GET, none, navigate, false",
    "POST, none, cors, false",
    "GET, cross-site, navigate, false",
    "POST, cross-site, navigate, true",
    "GET, cross-site, no-cors, true",
    "GET, same-site, cors, true"
  })
  void browser_that_names_the_site_is_believed_and_links_are_allowed(
      String method, String site, String mode, boolean isCrossOrigin) {
    RequestHeaders request =
        TestRequests.headers(method + " /", "sec-fetch-site: " + site, "sec-fetch-mode: " + mode);

    assertThat(ORIGINS.isCrossOrigin(request)).isEqualTo(isCrossOrigin);
  }

  @ParameterizedTest
  @CsvSource({
    "http://a.test:4319, host: A.test:4319, false",
    "https://a.test:4319, host: a.test:4319, false",
    "http://a.test, host: a.test:80, false",
    "https://a.test, host: a.test:443, false",
    "https://a.test, 'x-forwarded-host: a.test , inner.test', false",
    "https://heliograph.test, '', false",
    "http://heliograph.test, '', true",
    "http://a.test:3000, host: a.test:4319, true",
    "http://a.test, host: a.test:443, true",
    "https://inner.test, 'x-forwarded-host: a.test, inner.test', true",
    "http://, '', true",
    "null, '', true"
  })
  void origin_must_be_the_host_the_forwarded_host_or_the_external_url(
      String origin, String header, boolean isCrossOrigin) {
    assertThat(ORIGINS.isCrossOrigin(TestRequests.headers("POST /", "origin: " + origin, header)))
        .isEqualTo(isCrossOrigin);
  }

  @Test
  void only_listed_origins_send_telemetry_unless_the_list_has_a_star() {
    AllowedOrigins any = new AllowedOrigins(Optional.empty(), List.of("*"));

    assertThat(ORIGINS.isSender("https://SHOP.test")).isTrue();
    assertThat(ORIGINS.isSender("http://shop.test")).isFalse();
    assertThat(any.isSender("http://shop.test")).isTrue();
    assertThat(any.isSender(null)).isFalse();
  }
}
