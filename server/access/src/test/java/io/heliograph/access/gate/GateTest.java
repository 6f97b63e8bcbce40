package io.heliograph.access.gate;

import static org.assertj.core.api.Assertions.assertThat;

import com.linecorp.armeria.common.HttpMethod;
import io.grpc.Status;
import io.heliograph.access.Grant;
import io.heliograph.access.Identity;
import io.heliograph.access.Permission;
import io.heliograph.access.TrustedProxies;
import io.heliograph.access.audit.Audit;
import io.heliograph.access.credential.AdminToken;
import io.heliograph.access.credential.CredentialRegistry;
import io.heliograph.access.credential.MapStore;
import io.heliograph.access.credential.PresentedCredential;
import io.heliograph.api.definition.ApiServices;
import io.heliograph.api.v1.RpcPermission;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GateTest {

  private static Status.Code code(AccessDecision decision) {
    return decision instanceof AccessDecision.Rejected rejected
        ? rejected.status().getCode()
        : Status.Code.OK;
  }

  private static Identity with(Grant... grants) {
    return new Identity("somebody", "id", List.of(grants), Optional.empty());
  }

  @Test
  void while_tokens_load_after_a_start_none_is_rejected_as_invalid(@TempDir Path directory)
      throws Exception {
    MapStore store = new MapStore();
    AdminToken admin = AdminToken.make(directory.resolve("admin.token"), new SecureRandom());
    CredentialRegistry credentials =
        new CredentialRegistry(
            store, Optional.of(admin), InstantSource.system(), new SecureRandom());
    Gate gate = new Gate(credentials, Map::of, Audit.NONE, TrustedProxies.NONE, Optional.empty());
    List<PresentedCredential> known =
        PresentedCredential.of(
            "Bearer " + MapStore.token(credentials, Grant.everywhere(Permission.ADMINISTER)), null);
    List<PresentedCredential> unknown =
        PresentedCredential.of("Bearer hg_0123456789abcdef_00", null);

    store.isReady = false;
    assertThat(code(gate.decide(AccessRequirement.INGEST, unknown, null)))
        .isEqualTo(Status.Code.UNAVAILABLE);
    assertThat(code(gate.decide(AccessRequirement.INGEST, known, null))).isEqualTo(Status.Code.OK);
    assertThat(code(gate.decide(AccessRequirement.READ, known, null)))
        .isEqualTo(Status.Code.UNAVAILABLE);
    assertThat(
            code(
                gate.decide(
                    AccessRequirement.READ,
                    PresentedCredential.of(admin.authorization(), null),
                    null)))
        .isEqualTo(Status.Code.OK);

    store.isReady = true;
    assertThat(code(gate.decide(AccessRequirement.INGEST, unknown, null)))
        .isEqualTo(Status.Code.UNAUTHENTICATED);
    assertThat(code(gate.decide(AccessRequirement.READ, known, null))).isEqualTo(Status.Code.OK);
  }

  @Test
  void permission_of_one_grant_does_not_apply_to_the_tenants_of_another() {
    Identity person =
        with(
            Grant.everywhere(Permission.READ),
            new Grant(Set.of(Permission.ADMINISTER), Set.of("own")));

    assertThat(code(Gate.authorize(AccessRequirement.READ, person, "other")))
        .isEqualTo(Status.Code.OK);
    assertThat(Gate.authorize(AccessRequirement.WRITE, person, null))
        .isEqualTo(new AccessDecision.Admitted(person, "own"));
    for (AccessRequirement need :
        List.of(
            AccessRequirement.INGEST,
            AccessRequirement.WRITE,
            AccessRequirement.ADMINISTER,
            AccessRequirement.ADMINISTER_ALL)) {
      assertThat(code(Gate.authorize(need, person, "other")))
          .isEqualTo(Status.Code.PERMISSION_DENIED);
    }
    assertThat(code(Gate.authorize(AccessRequirement.READ, person, "_audit")))
        .isEqualTo(Status.Code.PERMISSION_DENIED);
  }

  @Test
  void every_rpc_declares_a_permission() {
    assertThat(ApiServices.methods())
        .isNotEmpty()
        .extracting(method -> method.call().getFullMethodName())
        .filteredOn(name -> AccessRequirements.ofMethod(name).equals(AccessRequirement.UNDECLARED))
        .as("RPCs without the option (permission) in proto/heliograph/v1")
        .isEmpty();
  }

  @Test
  void rpc_without_a_permission_is_denied_to_administrators_too() {
    Identity administrator = with(Grant.everywhere(Permission.ADMINISTER));

    for (AccessRequirement requirement :
        List.of(
            AccessRequirement.of(RpcPermission.PERMISSION_UNSPECIFIED),
            AccessRequirements.ofMethod("heliograph.v1.TraceService/New"))) {
      assertThat(code(Gate.authorize(requirement, administrator, "default")))
          .isEqualTo(Status.Code.PERMISSION_DENIED);
    }
  }

  @Test
  void unlisted_routes_are_restricted() {
    assertThat(AccessRequirements.ofRoute(HttpMethod.GET, "/new"))
        .isEqualTo(AccessRequirement.ADMINISTER_ALL);
    assertThat(AccessRequirements.isListed(HttpMethod.GET, "/new")).isFalse();
    assertThat(AccessRequirements.ofRoute(HttpMethod.POST, "/cluster/snapshots"))
        .isEqualTo(AccessRequirement.ADMINISTER_ALL);
  }
}
