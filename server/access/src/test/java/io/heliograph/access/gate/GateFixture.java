package io.heliograph.access.gate;

import com.google.common.collect.Iterables;
import io.heliograph.access.Grant;
import io.heliograph.access.Identity;
import io.heliograph.access.Membership;
import io.heliograph.access.Permission;
import io.heliograph.access.TeamDirectory;
import io.heliograph.access.TestRequests;
import io.heliograph.access.audit.Audit;
import io.heliograph.access.audit.AuditEvent;
import io.heliograph.access.credential.CredentialRegistry;
import io.heliograph.access.credential.MapStore;
import io.heliograph.api.v1.Team;
import java.security.SecureRandom;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;

/** A gate with its credentials and audit events. The tenant firm has the team shop. */
final class GateFixture {
  /** Names the client 192.0.2.1, as a trusted proxy does. */
  static final String FORWARDED = "x-forwarded-for: 192.0.2.1";

  private static final Team SHOP =
      Team.newBuilder()
          .addServices("cart")
          .putAllGroups(Map.of("viewers", "viewer", "editors", "editor", "leads", "administrator"))
          .build();

  final Map<String, Team> teams = new HashMap<>(Map.of("shop", SHOP));
  final MapStore store = new MapStore();
  final List<AuditEvent> events = new CopyOnWriteArrayList<>();

  /** Completes when the audit events are durable. */
  CompletableFuture<Boolean> durable = CompletableFuture.completedFuture(true);

  private final TeamDirectory directory = () -> Map.of("firm", teams);
  private final CredentialRegistry credentials =
      new CredentialRegistry(
          store, Optional.empty(), InstantSource.fixed(Instant.EPOCH), new SecureRandom());

  Gate gate() {
    return gate(Optional.empty());
  }

  Gate gate(Optional<ClusterToken> cluster) {
    Audit audit =
        event -> {
          events.add(event);
          return durable;
        };
    return new Gate(credentials, directory, audit, TestRequests.PROXIES, cluster);
  }

  /** The header with a new token for these tenants, or else for all. */
  String token(Permission permission, String... tenants) throws InterruptedException {
    Grant grant = new Grant(Set.of(permission), Set.of(tenants));
    return "authorization: Bearer " + MapStore.token(credentials, grant);
  }

  /** The header with a new token of the team shop. */
  String teamToken(Permission permission) throws InterruptedException {
    Membership shop = Membership.of(directory, "firm", "shop", "", Set.of(permission));
    return "authorization: Bearer " + MapStore.token(credentials, shop);
  }

  /** The header with a new session of a user who has a permission in the tenant firm. */
  String user(String name, Permission permission) throws InterruptedException {
    Grant grant = new Grant(Set.of(permission), Set.of("firm"));
    return session(new Identity(name, "", List.of(grant), Optional.empty()));
  }

  /** The header with a new session of ada, who is in one of the groups of the team shop. */
  String member(String group) throws InterruptedException {
    return session(
        new Identity("ada", "", List.of(), directory.ofGroups(group::equals), Optional.empty()));
  }

  private String session(Identity user) throws InterruptedException {
    return "cookie: heliograph_session=" + MapStore.session(credentials, user);
  }

  /** The ID of the only credential. */
  String credentialId() {
    return Iterables.getOnlyElement(store.all().toList()).id();
  }

  /** Kind, action and outcome of each audit event. */
  List<String> audited() {
    return events.stream()
        .map(event -> event.kind() + " " + event.action() + " " + event.outcome())
        .toList();
  }
}
