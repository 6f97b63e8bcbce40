package io.heliograph.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.heliograph.api.v1.ServerProblem;
import io.heliograph.server.config.Settings;
import io.heliograph.testkit.tls.TestCa;
import io.heliograph.testkit.tls.TestCertificate;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CertificateExpiryIT {
  private static final String EXPIRING = "HeliographCertificateExpiring";
  private static final String INVALID = "HeliographCertificateInvalid";

  @TempDir Path directory;
  private final TestCa ca = TestCa.create("root");
  private final Instant now = Instant.now().truncatedTo(ChronoUnit.SECONDS);

  private TestCertificate endingIn(int days, String name) {
    Instant end = now.plus(Duration.ofDays(days));
    return ca.server("EC", end.minus(Duration.ofDays(365)), end, name);
  }

  private static Map<String, String> problems(ServerClient client) {
    return client.status().getProblemsList().stream()
        .collect(Collectors.toMap(ServerProblem::getAlert, ServerProblem::getMessage));
  }

  private static long expiry(ServerClient client, String setting) throws Exception {
    return Pattern.compile(
            "heliograph_tls_certificate_expiry_seconds\\{.*setting=\"" + setting + "\".*} (\\S+)")
        .matcher(client.get("/metrics").body())
        .results()
        .mapToLong(line -> (long) Double.parseDouble(line.group(1)))
        .findFirst()
        .orElseThrow();
  }

  @Test
  void expiry_isMeasured_alertsWeeksAhead_staysAfterwards_andEndsWithAReload() throws Exception {
    TestCertificate.PemFiles files = endingIn(25, "server").write(directory, "server");
    String authorities = ca.write(directory, "ca").toString();
    Settings settings =
        RunningServer.settings(
            directory.resolve("data"),
            Map.of(
                "tls.certificate-file",
                files.certificate().toString(),
                "tls.key-file",
                files.key().toString(),
                "tls.client-ca-file",
                authorities,
                "tls.ca-file",
                authorities,
                "tls.plain-ports",
                "query"));
    try (HeliographServer server = HeliographServer.start(settings);
        ServerClient client = ServerClient.of(server)) {
      assertThat(problems(client)).containsOnlyKeys(EXPIRING);
      assertThat(expiry(client, "tls.certificate-file"))
          .isEqualTo(now.plus(Duration.ofDays(25)).getEpochSecond());
      assertThat(List.of(expiry(client, "tls.ca-file"), expiry(client, "tls.client-ca-file")))
          .containsOnly(ca.certificate().getNotAfter().toInstant().getEpochSecond());

      var _ = endingIn(-1, "server").write(directory, "server");
      server.reload(() -> settings);
      await().untilAsserted(() -> assertThat(problems(client)).containsOnlyKeys(EXPIRING, INVALID));

      var _ = endingIn(300, "server").write(directory, "server");
      var _ = endingIn(-1, "old").write(directory, "ca");
      server.reload(() -> settings);
      await()
          .untilAsserted(() -> {
            assertThat(problems(client)).containsOnlyKeys(EXPIRING);
            assertThat(problems(client).get(EXPIRING))
                .contains("tls.ca-file: the certificate \"CN=old\" expired", "tls.client-ca-file");
          });

      var _ = ca.write(directory, "ca");
      server.reload(() -> settings);
      await().untilAsserted(() -> assertThat(problems(client)).isEmpty());
    }
  }
}
