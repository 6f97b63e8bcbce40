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
  void warningsStartInTheLastFifth_repeatDailyAndAtExpiry() {
    List<X509Certificate> chain = validFor(90 * 24);

    assertThat(at(chain, -1)).endsWith("is not valid before 2030-01-01T00:00:00Z");
    assertThat(at(chain, 72 * 24)).isEmpty();
    assertThat(at(chain, 72 * 24 + 1))
        .isEqualTo("the certificate \"CN=a\" expires at 2030-04-01T00:00:00Z");
    assertThat(at(chain, 73 * 24)).isEmpty();
    assertThat(at(chain, 90 * 24 - 1)).contains("expires at");
    assertThat(at(chain, 90 * 24 + 1)).contains("expired at");
  }

  @Test
  void certificateForADay_isDueOnlyInItsLastHours() {
    List<X509Certificate> chain = validFor(24);

    assertThat(at(chain, 19)).isEmpty();
    assertThat(at(chain, 20)).contains("expires at");
  }

  @Test
  void certificateForAYear_isDue30DaysBefore() {
    List<X509Certificate> chain = validFor(365 * 24);

    assertThat(at(chain, 335 * 24)).isEmpty();
    assertThat(at(chain, 335 * 24 + 1)).contains("expires at");
  }

  @Test
  void firstEndInAChainCounts_butNotThatOfARenewedCa() {
    List<X509Certificate> both = List.of(validFor(48).getFirst(), validFor(24).getFirst());

    assertThat(new Validity(both).end()).isEqualTo(START.plus(Duration.ofHours(24)));
    assertThat(at(both, 47)).endsWith("expired at 2030-01-02T00:00:00Z");
    assertThat(Validity.ofAuthorities(both).end()).isEqualTo(START.plus(Duration.ofDays(2)));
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
