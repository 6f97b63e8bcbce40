package io.heliograph.access.credential;

import static io.heliograph.access.Permission.READ;
import static io.heliograph.access.credential.Credential.Kind.SESSION;
import static io.heliograph.access.credential.Credential.Kind.TOKEN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.heliograph.access.Grant;
import io.heliograph.access.Identity;
import java.security.SecureRandom;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tokens and sessions together must fit into the documents of one tenant. */
class CredentialLimitsTest {
  private static final Grant GRANT = Grant.everywhere(READ);

  private final MapStore store = new MapStore();
  private final CredentialRegistry credentials =
      new CredentialRegistry(
          store, Optional.empty(), InstantSource.fixed(Instant.EPOCH), new SecureRandom());

  /** Stores credentials of different principals. That with the ID 0 is the oldest. */
  private void fill(Credential.Kind kind, int count) {
    for (int i = 0; i < count; i++) {
      Identity identity = new Identity("user" + i, "" + i, List.of(), Optional.empty());
      store.add(new Credential(kind, identity, "", Instant.ofEpochSecond(i - count), ""), "");
    }
  }

  @Test
  void token_beyond_4000_is_rejected() throws Exception {
    fill(TOKEN, 3_999);

    MapStore.token(credentials, GRANT);

    assertThatThrownBy(() -> MapStore.token(credentials, GRANT))
        .hasMessageStartingWith("RESOURCE_EXHAUSTED: the limit of 4000 tokens is reached");
  }

  @Test
  void session_beyond_5000_ends_the_oldest() throws Exception {
    fill(SESSION, 5_000);

    MapStore.session(credentials, new Identity("ada", "", List.of(GRANT), Optional.empty()));

    assertThat(store.stored.size()).isEqualTo(5_000);
    assertThat(store.find("0")).isEmpty();
  }
}
