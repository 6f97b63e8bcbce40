package io.heliograph.access.credential;

import static io.heliograph.access.credential.Credential.Kind.SESSION;
import static io.heliograph.access.credential.Credential.Kind.TOKEN;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.heliograph.access.Grant;
import io.heliograph.access.Identity;
import io.heliograph.access.Permission;
import io.heliograph.testkit.Seeds;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CredentialRegistryTest {

  private static final Grant GRANT =
      new Grant(Set.of(Permission.INGEST, Permission.READ), Set.of("a", "b"));

  private final MapStore store = new MapStore();
  private Instant now = Instant.parse("2026-01-01T00:00:00Z");
  private final CredentialRegistry credentials =
      new CredentialRegistry(store, Optional.empty(), () -> now, new SecureRandom());

  private String session(String principal, Duration duration) throws InterruptedException {
    now = now.plusMillis(1);
    return credentials
        .beginSession(
            new Identity(principal, "", List.of(GRANT), Optional.empty()), now.plus(duration))
        .secret();
  }

  @Test
  void token_is_valid_until_it_expires() throws Exception {
    Instant end = now.plusSeconds(60);
    String secret =
        credentials.makeToken("ci", GRANT, List.of(), Optional.of(end), "somebody").secret();

    now = end.minusNanos(1);
    Identity identity = credentials.verify(TOKEN, secret).orElseThrow();
    assertThat(identity)
        .isEqualTo(
            new Identity("token:ci", TokenFormat.idOf(secret), List.of(GRANT), Optional.of(end)));

    now = end;
    assertThat(credentials.verify(TOKEN, secret)).isEmpty();
    assertThat(credentials.isStillValid(identity)).isFalse();
  }

  @Test
  void modified_header_never_authenticates() throws Exception {
    String secret = MapStore.token(credentials, GRANT);
    String basic = "Basic " + Base64.getEncoder().encodeToString((":" + secret).getBytes(UTF_8));
    SplittableRandom random = Seeds.random("no_changed_header_is_anybodys");
    for (int round = 0; round < 5_000; round++) {
      StringBuilder header = new StringBuilder(random.nextBoolean() ? basic : "Bearer " + secret);
      int at = random.nextInt(header.length());
      switch (random.nextInt(3)) {
        case 0 -> header.setLength(at);
        case 1 -> header.insert(at, (char) random.nextInt(0x200));
        default -> header.setCharAt(at, (char) random.nextInt(0x80));
      }
      PresentedCredential presented = PresentedCredential.of(header.toString(), null).getFirst();

      assertThat(credentials.verify(TOKEN, presented.secret()).isPresent())
          .as("%s", header)
          .isEqualTo(presented.secret().equals(secret));
    }
  }

  @Test
  void expired_sessions_are_removed_when_others_begin() throws Exception {
    String ended = session("first", Duration.ofMinutes(1));
    session("second", Duration.ofMinutes(1));
    now = now.plus(Duration.ofMinutes(1));
    assertThat(credentials.verify(SESSION, ended)).isEmpty();

    session("third", Duration.ofMinutes(1));

    assertThat(store.stored).hasSize(1);
  }

  @Test
  void principal_loses_only_its_own_oldest_session() throws Exception {
    String others = session("other", Duration.ofHours(1));
    String oldest = session("busy", Duration.ofHours(1));
    for (int i = 1; i < CredentialRegistry.SESSIONS_PER_PRINCIPAL_MAX; i++) {
      session("busy", Duration.ofHours(1));
    }
    assertThat(credentials.verify(SESSION, oldest)).isPresent();

    session("busy", Duration.ofHours(1));

    assertThat(credentials.verify(SESSION, oldest)).isEmpty();
    assertThat(credentials.verify(SESSION, others)).isPresent();
  }

  @Test
  void stored_form_of_version_2_is_read_and_no_other() {
    String json =
        """
        {"version":2,"kind":"TOKEN","principal":"token:ci","sha256":"00","created":"2026-01-01T00:00:00Z",
         "origin":"token:admin","grants":[{"rights":["INGEST","READ"],"tenants":["a","b"]}],"teams":[]}\
        """;

    assertThat(CredentialJson.read("id", json))
        .isEqualTo(
            new Credential(
                TOKEN,
                new Identity("token:ci", "id", List.of(GRANT), Optional.empty()),
                "00",
                now,
                "token:admin"));
    for (String other :
        List.of(
            json.replace(":2,", ":1,"),
            json.replace(",\"teams\":[]", ""),
            json.replace("[\"a\",\"b\"]", "\"a\""),
            json.substring(0, 40),
            "{}")) {
      assertThatThrownBy(() -> CredentialJson.read("id", other))
          .isInstanceOf(IllegalArgumentException.class);
    }
  }

  @Test
  void admin_token_file_is_read_as_editors_save_it(@TempDir Path directory) throws IOException {
    Path file = directory.resolve("admin.token");
    String secret = "0123456789abcdef".repeat(2);
    for (var charset : List.of(UTF_8, StandardCharsets.UTF_16LE, StandardCharsets.UTF_16BE)) {
      Files.writeString(file, "\uFEFF" + secret + "\r\n", charset);
      assertThat(AdminToken.read(file).authorization()).isEqualTo("Bearer " + secret);
    }

    Files.writeString(file, "hunter2\n");
    assertThatThrownBy(() -> AdminToken.read(file))
        .hasMessageContaining("32")
        .hasMessageNotContaining("hunter2");
  }
}
