package io.heliograph.access.credential;

import static io.heliograph.access.Permission.INGEST;
import static io.heliograph.access.Permission.READ;
import static io.heliograph.access.Permission.WRITE;
import static io.heliograph.access.credential.Credential.Kind.SESSION;
import static io.heliograph.access.credential.Credential.Kind.TOKEN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.heliograph.access.Grant;
import io.heliograph.access.Identity;
import io.heliograph.access.Membership;
import io.heliograph.access.Permission;
import io.heliograph.base.tenant.TeamDetails;
import io.heliograph.base.upgrade.UpgradeGate;
import java.security.SecureRandom;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** All tokens have the name ci. */
class TokenPrincipalsTest {

  private static final UpgradeGate CLOSED =
      new UpgradeGate() {
        @Override
        public boolean isOpen() {
          return false;
        }

        @Override
        public void require(String action) {
          throw new IllegalStateException("cannot " + action);
        }
      };

  private final MapStore store = new MapStore();
  private CredentialRegistry credentials = start();

  private CredentialRegistry start() {
    return new CredentialRegistry(
        store, Optional.empty(), InstantSource.fixed(Instant.EPOCH), new SecureRandom());
  }

  private static Membership team(String tenant, String name, Permission right, long recreated) {
    return new Membership(
        tenant, name, "", Set.of(right), List.of(), TeamDetails.of(name, recreated));
  }

  private static Membership team(String name, Permission right) {
    return team("default", name, right, 0);
  }

  private String create(Membership... teams) throws InterruptedException {
    return credentials
        .makeToken("ci", Grant.everywhere(WRITE), List.of(teams), Optional.empty(), "")
        .secret();
  }

  /** Stores a token as releases did, with the plain principal. */
  private String released(Membership... teams) {
    SecureRandom random = new SecureRandom();
    String id = TokenFormat.newId(random);
    String secret = TokenFormat.make(id, random);
    List<Grant> grants = teams.length == 0 ? List.of(Grant.everywhere(WRITE)) : List.of();
    Identity identity = new Identity("token:ci", id, grants, List.of(teams), Optional.empty());
    store.add(new Credential(TOKEN, identity, TokenFormat.hash(secret), Instant.EPOCH, ""), "");
    return secret;
  }

  private List<String> principals(String... secrets) {
    return Stream.of(secrets)
        .map(secret -> credentials.verify(TOKEN, secret).orElseThrow().principal())
        .toList();
  }

  @Test
  void new_tokens_share_a_principal_only_with_those_of_the_same_teams() throws Exception {
    assertThat(
            principals(
                create(team("shop", WRITE)),
                create(team("shop", READ)),
                create(team("risk", WRITE)),
                create(team("shop", WRITE), team("risk", WRITE)),
                create(team("default", "shop", WRITE, 7)),
                create()))
        .containsExactly(
            "shop/token:ci",
            "shop/token:ci",
            "risk/token:ci",
            "risk+shop/token:ci",
            "shop.7/token:ci",
            "token:ci");
    assertThat(credentials.tokens().map(token -> TokenMessages.of(token).getName()))
        .containsOnly("ci");
  }

  @Test
  void during_an_upgrade_only_a_revocation_stores_a_qualified_principal() throws Exception {
    store.upgradeGate = CLOSED;
    String shop = released(team("shop", WRITE));
    String risk = released(team("risk", WRITE));
    Identity stored = store.find(TokenFormat.idOf(shop)).orElseThrow().identity();
    credentials.revoke(credentials.beginSession(stored, Instant.MAX).credential().id(), "");
    var _ = MapStore.token(credentials, Grant.everywhere(WRITE));

    assertThatThrownBy(() -> create(team("shop", WRITE))).hasMessageContaining("create a token");
    assertThat(store.tokens().map(token -> token.identity().principal()))
        .containsExactlyInAnyOrder("token:ci", "token:ci", "token:test");

    credentials.revoke(TokenFormat.idOf(risk), "");
    credentials = start();
    assertThat(principals(shop)).containsExactly("shop/token:ci");
  }

  @Test
  void namesake_that_another_server_creates_during_an_upgrade_is_found_after_it() {
    store.upgradeGate = CLOSED;
    String shop = released(team("shop", WRITE));
    assertThat(principals(shop)).containsExactly("token:ci");
    String risk = released(team("risk", WRITE));

    store.upgradeGate = UpgradeGate.OPEN;

    assertThat(principals(shop, risk)).containsExactly("shop/token:ci", "risk/token:ci");
  }

  @Test
  void long_lists_of_teams_are_hashed() throws Exception {
    Membership first = team("a".repeat(60), WRITE);

    assertThat(
            principals(
                create(first, team("b".repeat(60), WRITE)),
                create(first, team("c".repeat(60), WRITE))))
        .doesNotHaveDuplicates()
        .allMatch(principal -> principal.matches("#\\p{XDigit}{32}/token:ci"));
  }

  @Test
  void only_possible_author_keeps_its_principal_and_passes_it_to_its_replacement()
      throws Exception {
    String author = released(team("shop", WRITE));
    String reader = released(team("risk", READ));
    String exporter = released(team("risk", INGEST));
    String elsewhere = released(team("other", "risk", WRITE, 0));

    assertThat(principals(author, reader, exporter, elsewhere))
        .containsExactly("token:ci", "risk/token:ci", "token:ci", "token:ci");
    assertThat(principals(create(team("shop", WRITE)), create(team("risk", WRITE)), create()))
        .containsExactly("token:ci", "risk/token:ci", "*/token:ci");
  }

  @Test
  void two_possible_authors_lose_the_principal_even_after_one_is_revoked() throws Exception {
    String shop = released(team("shop", WRITE));
    String wholeTenant = released();
    Identity stored = store.find(TokenFormat.idOf(shop)).orElseThrow().identity();
    String session = credentials.beginSession(stored, Instant.MAX).secret();
    assertThat(principals(shop, wholeTenant)).containsExactly("shop/token:ci", "*/token:ci");

    credentials.revoke(TokenFormat.idOf(wholeTenant), "");
    credentials = start();

    assertThat(principals(shop)).containsExactly("shop/token:ci");
    assertThat(credentials.verify(SESSION, session).orElseThrow().principal())
        .isEqualTo("shop/token:ci");
  }
}
