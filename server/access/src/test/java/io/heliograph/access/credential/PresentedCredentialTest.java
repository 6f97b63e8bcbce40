package io.heliograph.access.credential;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import com.linecorp.armeria.common.RequestHeaders;
import io.heliograph.access.TestRequests;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PresentedCredentialTest {

  private static String shown(List<PresentedCredential> credentials) {
    return credentials.stream().map(one -> one + " '" + one.secret() + "'").collect(joining(", "));
  }

  /** In Base64, dXNlcjphOmI= is user:a:b, and YQ== is a. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "Bearer t | | TOKEN 't'",
        "bEARER   t | heliograph_session=s | TOKEN 't'",
        "`Bearer ` | heliograph_session=s | TOKEN ''",
        "Basic dXNlcjphOmI= | | TOKEN 'a:b'",
        "basic YQ== | theme=dark | TOKEN 'a'",
        "Basic YQ== | theme=dark; heliograph_session=s | SESSION 's', TOKEN 'a'",
        "Basic ? | | TOKEN ''",
        "Digest YQ== | | TOKEN ''",
        " | heliograph_session_old=x; heliograph_session=s | SESSION 's'",
        " | theme=dark | ``",
        " | | ``"
      })
  void bearer_token_precedes_a_session_and_a_session_a_password(
      @Nullable String authorization, @Nullable String cookies, String expected) {
    assertThat(shown(PresentedCredential.of(authorization, cookies))).isEqualTo(expected);
  }

  @Test
  void login_header_precedes_the_password_of_a_proxy_and_counts_only_at_the_login() {
    RequestHeaders headers =
        TestRequests.headers(
            "POST /",
            "x-heliograph-token: t",
            "authorization: Basic YQ==",
            "cookie: heliograph_session=s");

    assertThat(shown(PresentedCredential.of(headers, "/auth/token"))).isEqualTo("TOKEN 't'");
    assertThat(shown(PresentedCredential.of(headers, "/metrics")))
        .isEqualTo("SESSION 's', TOKEN 'a'");
  }
}
