package io.heliograph.client;

import static java.nio.charset.StandardCharsets.UTF_16LE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.heliograph.api.v1.AccessServiceGrpc;
import io.heliograph.api.v1.GetIdentityResponse;
import io.heliograph.client.HeliographClient.Options;
import io.heliograph.testkit.Seeds;
import io.heliograph.testkit.tls.TestCa;
import io.heliograph.testkit.tls.TestCertificate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Timeout(60)
class CredentialsTest {

  @TempDir Path directory;

  private final TestCa authority = TestCa.create("ours");
  private final FakeApi api =
      new FakeApi()
          .answer(
              AccessServiceGrpc.getGetIdentityMethod(),
              GetIdentityResponse.newBuilder().setPrincipal("token:a").build());

  private GuardedApi server;
  private Credentials trusting;

  @BeforeEach
  void start() throws IOException {
    Path ca = authority.write(directory, "ca");
    server = GuardedApi.tls(api, authority.server().write(directory, "server"), ca);
    trusting = Credentials.NONE.withToken(GuardedApi.TOKEN).withAuthorities(ca);
  }

  @AfterEach
  void close() {
    server.close();
    api.close();
  }

  private String principal(String scheme, Credentials credentials) {
    try (HeliographClient client =
        HeliographClient.connect(scheme + server.address(), Options.DEFAULT, credentials)) {
      return client.identity().getPrincipal();
    }
  }

  private Credentials certified() throws IOException {
    TestCertificate.PemFiles own = authority.client("a").write(directory, "client");
    return trusting.withCertificate(own.certificate(), own.key());
  }

  @Test
  @Tag("slow")
  void address_withHttpsOrNoScheme_usesTls() throws IOException {
    assertThat(principal("https://", certified())).isEqualTo("token:a");
    assertThat(principal("", certified())).isEqualTo("token:a");
    assertThatThrownBy(() -> principal("http://", certified())).hasMessageContaining("UNAVAILABLE");
  }

  @Test
  void server_ofAnotherCa_getsNoToken() throws IOException {
    Credentials other =
        certified().withAuthorities(TestCa.create("other").write(directory, "other"));

    assertThatThrownBy(() -> principal("https://", other)).hasMessageContaining("UNAVAILABLE");
    assertThat(server.shown).isEmpty();
  }

  @Test
  void files_asWindowsSavesThem_areRead() throws IOException {
    TestCertificate own = authority.client("a");
    Path both = saved("both", "a note\n" + own.keyPem() + own.certificatePem());
    Credentials credentials =
        Credentials.NONE
            .withTokenFile(
                Files.writeString(directory.resolve("token"), "\uFEFF" + GuardedApi.TOKEN + "\r\n"))
            .withAuthorities(saved("authority", authority.certificatePem()))
            .withCertificate(both, both);

    assertThat(principal("https://", credentials)).isEqualTo("token:a");
  }

  private Path saved(String name, String text) throws IOException {
    return Files.writeString(
        directory.resolve(name), "\uFEFF" + text.replace("\n", "\r\n"), UTF_16LE);
  }

  @ParameterizedTest
  @ValueSource(strings = {"RSA", "EC"})
  @Tag("slow")
  void key_inItsOlderForm_isRead(String algorithm) throws IOException {
    Instant now = Instant.now();
    TestCertificate own =
        authority.server(
            algorithm, now.minus(Duration.ofDays(1)), now.plus(Duration.ofDays(1)), "a");
    // It is the last part of PKCS #8, behind headers of these sizes.
    byte[] pkcs8 = own.key().getEncoded();
    byte[] older = Arrays.copyOfRange(pkcs8, algorithm.equals("RSA") ? 26 : 28, pkcs8.length);
    Path key = saved("older", TestCertificate.pem(algorithm + " PRIVATE KEY", older));

    assertThat(
            principal("", trusting.withCertificate(own.write(directory, "a").certificate(), key)))
        .isEqualTo("token:a");
  }

  @Test
  void corruptFiles_areReadOrRejectedByName() throws IOException {
    SplittableRandom random = Seeds.random("CredentialsTest");
    TestCertificate own = authority.client("a");
    for (int i = 0; i < 40; i++) {
      StringBuilder text = new StringBuilder(own.certificatePem() + own.keyPem());
      int at = random.nextInt(text.length());
      text.replace(at, at + random.nextInt(9), Character.toString(random.nextInt(128)));
      Path file = Files.writeString(directory.resolve("damaged"), text);
      try {
        var _ = Credentials.NONE.withAuthorities(file).withCertificate(file, file);
      } catch (IOException e) {
        assertThat(e).hasMessageStartingWith(file + ": ").hasMessageContaining("(expected: ");
      }
    }
  }

  @Test
  void token_isInNoTextAndNoError() {
    assertThat(trusting.toString()).doesNotContain(GuardedApi.TOKEN);
    assertThatThrownBy(() -> Credentials.NONE.withToken(GuardedApi.TOKEN + "\nmore"))
        .hasMessage("token: contains invalid characters (expected: one word of printable ASCII)");
  }

  @Test
  void withAuthorization_sendsNoneOfTheClientsOwnCredentials() throws IOException {
    try (HeliographClient client =
        HeliographClient.connect(server.address(), Options.DEFAULT, certified())) {
      for (String other : new String[] {"", "Basic YTpi"}) {
        try (HeliographClient borrowed = client.withAuthorization(other)) {
          assertThatThrownBy(borrowed::identity).hasMessageContaining("UNAUTHENTICATED");
        }
      }
      assertThat(client.identity().getPrincipal()).isEqualTo("token:a");
    }
    assertThat(server.shown).containsExactly("", "Basic YTpi", "Bearer " + GuardedApi.TOKEN);
  }
}
