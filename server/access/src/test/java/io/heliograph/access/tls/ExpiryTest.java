package io.heliograph.access.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.testkit.tls.TestCa;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ExpiryTest {

  private static final Instant START = Instant.parse("2030-01-01T00:00:00Z");

  private final Expiry expiry = new Expiry();

  @Test
  void warningsStartTwoWeeksBefore_repeatDailyAndAtExpiry() {
    List<X509Certificate> chain = validFor(90 * 24);

    assertThat(at(chain, -1)).endsWith("is not valid before 2030-01-01T00:00:00Z");
    assertThat(at(chain, 76 * 24)).isEmpty();
    assertThat(at(chain, 76 * 24 + 1))
        .isEqualTo("the certificate \"CN=a\" expires at 2030-04-01T00:00:00Z");
    assertThat(at(chain, 77 * 24)).isEmpty();
    assertThat(at(chain, 90 * 24 - 1)).contains("expires at");
    assertThat(at(chain, 90 * 24 + 1)).contains("expired at");
  }

  @Test
  void certificateForADay_isDueOnlyInItsLastHours() {
    List<X509Certificate> chain = validFor(24);

    assertThat(at(chain, 19)).isEmpty();
    assertThat(at(chain, 20)).contains("expires at");
  }

  private String at(List<X509Certificate> chain, int hours) {
    return expiry.warning(chain, START.plus(Duration.ofHours(hours))).orElse("");
  }

  private static List<X509Certificate> validFor(int hours) {
    return TestCa.create("root")
        .server("EC", START, START.plus(Duration.ofHours(hours)), "a")
        .chain();
  }
}
