package io.heliograph.access.gate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.heliograph.access.Grant;
import io.heliograph.access.Identity;
import io.heliograph.access.Permission;
import io.heliograph.access.TeamDirectory;
import io.heliograph.access.TrustedProxies;
import io.heliograph.access.audit.Audit;
import io.heliograph.access.credential.CredentialJson;
import io.heliograph.access.credential.CredentialRegistry;
import io.heliograph.access.credential.MapStore;
import io.heliograph.access.credential.PresentedCredential;
import io.heliograph.api.v1.Team;
import java.security.SecureRandom;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A session follows the current definitions of its teams. */
class TeamGateTest {
  private static final AccessRequirement READ = AccessRequirement.READ.orInTeam();
  private static final AccessRequirement WRITE = AccessRequirement.WRITE.orInTeam();

  private final Map<String, Team> teams =
      new HashMap<>(Map.of("shop", team("cart", "editor"), "risk", team("limits", "viewer")));
  private final TeamDirectory directory = () -> Map.of("firm", teams);
  private final MapStore store = new MapStore();
  private final CredentialRegistry credentials =
      new CredentialRegistry(
          store, Optional.empty(), InstantSource.fixed(Instant.EPOCH), new SecureRandom());
  private final Gate gate =
      new Gate(credentials, directory, Audit.NONE, TrustedProxies.NONE, Optional.empty());

  private static Team team(String service, String role) {
    return Team.newBuilder().addServices(service).putGroups("developers", role).build();
  }

  private List<PresentedCredential> logIn(Grant... grants) throws InterruptedException {
    Identity user =
        new Identity(
            "ada", "", List.of(grants), directory.ofGroups("developers"::equals), Optional.empty());
    return PresentedCredential.of(
        (String) null, "heliograph_session=" + MapStore.session(credentials, user));
  }

  /** The encoded scope, or the code of the rejection. */
  private String scope(AccessRequirement requirement, List<PresentedCredential> session) {
    AccessDecision decision = gate.decide(requirement, session, "firm");
    return decision instanceof AccessDecision.Admitted admitted
        ? admitted.services().encode()
        : ((AccessDecision.Rejected) decision).status().getCode().name();
  }

  @Test
  void scopes_add_up_for_each_permission() throws Exception {
    assertThat(scope(READ, logIn())).isEqualTo("risk,shop;cart,limits");
    assertThat(scope(AccessRequirement.READ, logIn())).isEqualTo("PERMISSION_DENIED");
    assertThat(gate.decide(READ, logIn(), "other")).isInstanceOf(AccessDecision.Rejected.class);

    List<PresentedCredential> viewerOfAll = logIn(Grant.everywhere(Permission.READ));
    assertThat(scope(AccessRequirement.READ, viewerOfAll)).isEmpty();
    assertThat(scope(WRITE, viewerOfAll)).isEqualTo("shop;cart");
  }

  @Test
  void changes_of_a_team_apply_to_sessions_and_end_their_streams() throws Exception {
    List<PresentedCredential> session = logIn();
    Identity streaming = ((AccessDecision.Admitted) gate.decide(READ, session, null)).identity();
    gate.checkStillValid(streaming);

    teams.put("shop", team("basket", "viewer"));
    assertThatThrownBy(() -> gate.checkStillValid(streaming)).hasMessageContaining("teams changed");
    assertThat(scope(WRITE, session)).isEqualTo("PERMISSION_DENIED");

    teams.remove("risk");
    assertThat(scope(READ, session)).isEqualTo("shop;basket");

    teams.put("shop", Team.newBuilder().addServices("basket").build());
    assertThat(scope(READ, session)).isEqualTo("PERMISSION_DENIED");
  }

  @Test
  void sender_of_a_team_waits_until_the_teams_are_loaded() throws Exception {
    teams.put("shop", team("cart", "administrator"));
    store.isReady = false;
    assertThat(scope(AccessRequirement.INGEST, logIn())).isEqualTo("UNAVAILABLE");
  }

  @Test
  void stored_credential_has_no_grant_besides_its_teams() throws Exception {
    var _ = logIn();
    assertThat(CredentialJson.write(store.all().findFirst().orElseThrow()))
        .contains("\"version\":2", "\"grants\":[]");
  }
}
