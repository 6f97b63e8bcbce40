package io.heliograph.access.gate;

import static org.assertj.core.api.Assertions.assertThat;

import com.linecorp.armeria.common.HttpMethod;
import io.grpc.Status;
import io.heliograph.access.Grant;
import io.heliograph.access.Identity;
import io.heliograph.access.Right;
import io.heliograph.access.TrustedProxies;
import io.heliograph.access.audit.Audit;
import io.heliograph.access.credential.AdminToken;
import io.heliograph.access.credential.Credentials;
import io.heliograph.access.credential.MapStore;
import io.heliograph.access.credential.Presented;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GateTest {

  private static Status.Code code(Decision decision) {
    return decision instanceof Decision.Refused refused
        ? refused.status().getCode()
        : Status.Code.OK;
  }

  private static Identity with(Grant... grants) {
    return new Identity("somebody", "id", List.of(grants), Optional.empty());
  }

  @Test
  void while_tokens_are_read_after_a_start_nobody_is_told_that_his_is_wrong(@TempDir Path directory)
      throws Exception {
    MapStore store = new MapStore();
    AdminToken admin = AdminToken.make(directory.resolve("admin.token"), new SecureRandom());
    Credentials credentials =
        new Credentials(store, Optional.of(admin), InstantSource.system(), new SecureRandom());
    Gate gate = new Gate(credentials, Audit.NONE, TrustedProxies.NONE);
    List<Presented> known =
        Presented.of(
            "Bearer " + MapStore.token(credentials, Grant.everywhere(Right.ADMINISTER)), null);
    List<Presented> unknown = Presented.of("Bearer hg_0123456789abcdef_00", null);

    store.isReady = false;
    assertThat(code(gate.decide(Need.INGEST, unknown, null))).isEqualTo(Status.Code.UNAVAILABLE);
    assertThat(code(gate.decide(Need.INGEST, known, null))).isEqualTo(Status.Code.OK);
    assertThat(code(gate.decide(Need.READ, known, null))).isEqualTo(Status.Code.UNAVAILABLE);
    assertThat(code(gate.decide(Need.READ, Presented.of(admin.authorization(), null), null)))
        .isEqualTo(Status.Code.OK);

    store.isReady = true;
    assertThat(code(gate.decide(Need.INGEST, unknown, null)))
        .isEqualTo(Status.Code.UNAUTHENTICATED);
    assertThat(code(gate.decide(Need.READ, known, null))).isEqualTo(Status.Code.OK);
  }

  @Test
  void right_of_one_grant_does_not_count_in_the_tenants_of_another() {
    Identity person =
        with(Grant.everywhere(Right.READ), new Grant(Set.of(Right.ADMINISTER), Set.of("own")));

    assertThat(code(Gate.authorize(Need.READ, person, "other"))).isEqualTo(Status.Code.OK);
    assertThat(Gate.authorize(Need.WRITE, person, null))
        .isEqualTo(new Decision.Admitted(person, "own"));
    for (Need need : List.of(Need.INGEST, Need.WRITE, Need.ADMINISTER, Need.ADMINISTER_ALL)) {
      assertThat(code(Gate.authorize(need, person, "other")))
          .isEqualTo(Status.Code.PERMISSION_DENIED);
    }
    assertThat(code(Gate.authorize(Need.READ, person, "_audit")))
        .isEqualTo(Status.Code.PERMISSION_DENIED);
  }

  @Test
  void what_nobody_has_listed_is_closed() {
    assertThat(Needs.ofMethod("heliograph.v1.TraceService/New")).isEqualTo(Need.ADMINISTER_ALL);
    assertThat(Needs.ofRoute(HttpMethod.GET, "/new")).isEqualTo(Need.ADMINISTER_ALL);
    assertThat(Needs.isListed(HttpMethod.GET, "/new")).isFalse();
    assertThat(Needs.ofRoute(HttpMethod.POST, "/cluster/snapshots")).isEqualTo(Need.ADMINISTER_ALL);
  }
}
