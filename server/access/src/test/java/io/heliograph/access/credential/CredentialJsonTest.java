package io.heliograph.access.credential;

import static io.heliograph.access.Permission.READ;
import static io.heliograph.access.credential.Credential.Kind.SESSION;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.heliograph.access.Identity;
import io.heliograph.access.Membership;
import io.heliograph.base.tenant.TeamDetails;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class CredentialJsonTest {

  /** Without the time of its team's creation, the member would belong to an earlier team. */
  @Test
  void member_of_teams_is_stored_in_version_2() {
    String json =
        """
        {"version":2,"kind":"SESSION","principal":"ada","sha256":"00",\
        "created":"1970-01-01T00:00:00Z","origin":"o","end":"1970-01-01T00:00:01Z","grants":[],\
        "teams":[{"tenant":"firm","team":"shop","group":"dev","rights":[]},\
        {"tenant":"firm","team":"risk","group":"","rights":["READ"],"recreated":7}]}\
        """;
    List<Membership> teams =
        List.of(
            new Membership("firm", "shop", "dev", Set.of(), List.of(), TeamDetails.NONE),
            new Membership("firm", "risk", "", Set.of(READ), List.of(), TeamDetails.of("risk", 7)));
    Identity ada =
        new Identity("ada", "id", List.of(), teams, Optional.of(Instant.ofEpochSecond(1)));
    Credential session = new Credential(SESSION, ada, "00", Instant.EPOCH, "o");

    assertThat(CredentialJson.write(session)).isEqualTo(json);
    assertThat(CredentialJson.read("id", json)).isEqualTo(session);
    assertThatIllegalArgumentException()
        .isThrownBy(() -> CredentialJson.read("id", json.replace(":2,", ":3,")))
        .withMessage("version: 3 (expected: 2)");
  }
}
