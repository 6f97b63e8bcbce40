package io.heliograph.cli.option;

import static io.heliograph.client.GuardedApi.TOKEN;
import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status;
import io.heliograph.api.v1.AccessServiceGrpc;
import io.heliograph.api.v1.GetIdentityResponse;
import io.heliograph.cli.Console;
import io.heliograph.client.GuardedApi;
import io.heliograph.testkit.tls.TestCa;
import io.heliograph.testkit.tls.TestCertificate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests commands against a port with TLS and a token, and their errors if either is misconfigured.
 */
@Timeout(60)
class CredentialOptionsTest {

  @TempDir Path directory;

  private final Console console = new Console();
  private final TestCa authority = TestCa.create("ours");

  private Path ca;
  private GuardedApi server;

  @BeforeEach
  void start() throws IOException {
    ca = authority.write(directory, "ca");
    console.api.answer(
        AccessServiceGrpc.getGetIdentityMethod(), GetIdentityResponse.getDefaultInstance());
    server = GuardedApi.tls(console.api, authority.server().write(directory, "server"));
    console.variables.put("HELIOGRAPH_TOKEN", TOKEN);
    console.variables.put("HELIOGRAPH_CA_FILE", ca.toString());
  }

  @AfterEach
  void close() {
    server.close();
    console.close();
  }

  private int whoami(String address, Object... options) {
    return console.runAlone(
        Stream.concat(
                Stream.of("whoami", "--server", address), Stream.of(options).map(Object::toString))
            .toArray(String[]::new));
  }

  private void assertFails(int status, String... words) {
    assertThat(status).as(console.err()).isEqualTo(ExitStatus.FAILED);
    assertThat(console.err()).contains(words).hasLineCount(1).doesNotContain(TOKEN);
  }

  @Test
  void variables_setTokenAndCa() {
    assertThat(whoami("https://" + server.address() + "/")).as(console.err()).isZero();
    assertThat(whoami(server.address())).as(console.err()).isZero();
  }

  @Test
  void options_winOverVariables() throws IOException {
    console.variables.put("HELIOGRAPH_TOKEN", "another");
    console.variables.put("HELIOGRAPH_CA_FILE", "missing.pem");
    Path token = Files.writeString(directory.resolve("token"), TOKEN + "\n");

    assertThat(whoami(server.address(), "--token-file", token, "--ca-file", ca)).isZero();
  }

  @Test
  void token_missingWrongOrInsufficient_hasDistinctErrors() {
    console.api.fail(
        AccessServiceGrpc.getGetIdentityMethod(),
        Status.PERMISSION_DENIED.withDescription("no read"));
    assertFails(whoami(server.address()), "permission denied: no read", "whoami");
    console.variables.put("HELIOGRAPH_TOKEN", TOKEN + "x");
    assertFails(whoami(server.address()), "rejected the token");
    console.variables.remove("HELIOGRAPH_TOKEN");
    assertFails(whoami(server.address()), "requires a token", "HELIOGRAPH_TOKEN", "--token-file");
  }

  @Test
  void certificate_ofAnUnknownCaOrAnotherName_isNotTrusted() throws IOException {
    try (GuardedApi other =
        GuardedApi.tls(console.api, authority.server("other.example").write(directory, "other"))) {
      assertFails(whoami(other.address()), "not trusted", "127.0.0.1 found");
    }
    console.variables.remove("HELIOGRAPH_CA_FILE");
    assertFails(whoami("https://" + server.address()), "not trusted", "--ca-file");
  }

  @Test
  void wrongScheme_errorSuggestsTheOther() throws IOException {
    assertFails(whoami("http://" + server.address()), "--server https://" + server.address());
    try (GuardedApi plain = GuardedApi.plain(console.api)) {
      assertFails(
          whoami(plain.address()), "does not use TLS", "--server http://" + plain.address());
    }
  }

  @Test
  void clientCertificate_isPresentedOrReportedAsMissing() throws IOException {
    TestCertificate.PemFiles own = authority.client("a").write(directory, "client");
    try (GuardedApi mutualTls =
        GuardedApi.tls(console.api, authority.server().write(directory, "asking"), ca)) {
      assertFails(whoami(mutualTls.address()), "--certificate-file");
      assertThat(
              whoami(
                  mutualTls.address(),
                  "--certificate-file",
                  own.certificate(),
                  "--key-file",
                  own.key()))
          .isZero();
    }
  }

  @Test
  void invalidFiles_areUsageErrors() {
    assertThat(whoami(server.address(), "--token-file", directory.resolve("none")))
        .isEqualTo(ExitStatus.WRONG_USAGE);
    assertThat(console.err()).contains("none: no such file");
    assertThat(whoami(server.address(), "--certificate-file", ca))
        .isEqualTo(ExitStatus.WRONG_USAGE);
    assertThat(console.err()).contains("no private key");
    assertThat(whoami(server.address(), "--key-file", ca)).isEqualTo(ExitStatus.WRONG_USAGE);
    assertThat(whoami("https://a:" + TOKEN + "@" + server.address()))
        .isEqualTo(ExitStatus.WRONG_USAGE);
    assertThat(console.err()).doesNotContain(TOKEN);
    assertThat(server.shown).isEmpty();
  }

  @Test
  void help_doesNotShowTheToken() {
    assertThat(console.run("logs", "--help")).isZero();
    assertThat(console.out()).contains("--token-file", "$HELIOGRAPH_TOKEN").doesNotContain(TOKEN);
  }
}
