package io.heliograph.access.gate;

import com.linecorp.armeria.server.DecoratingHttpServiceFunction;
import com.linecorp.armeria.server.ServiceRequestContext;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.heliograph.access.Identity;
import io.heliograph.access.Permission;
import io.heliograph.access.TeamDirectory;
import io.heliograph.access.TrustedProxies;
import io.heliograph.access.audit.Audit;
import io.heliograph.access.audit.AuditEvent;
import io.heliograph.access.credential.Credential;
import io.heliograph.access.credential.CredentialRegistry;
import io.heliograph.access.credential.PresentedCredential;
import io.heliograph.base.tenant.ServiceScope;
import io.heliograph.base.tenant.TenantName;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Authenticates and authorizes every request, on all ports and protocols. Thread-safe. */
public final class Gate {

  /** Selects one of a credential's tenants. Behind the gate, it holds the authorized tenant. */
  static final String TENANT_HEADER = "x-scope-orgid";

  /** Behind the gate, the client's address; the gateway passes it on to its calls. */
  static final String PEER_HEADER = "x-heliograph-peer";

  private static final Metadata.Key<String> PEER = GrpcGate.key(PEER_HEADER);
  private static final Metadata.Key<String> FORWARDED_FOR = GrpcGate.key(TrustedProxies.HEADER);

  private static final String DEFAULT_TENANT = "default";
  private static final String SELF_TENANT = "_self";

  private static final Status UNDECLARED =
      Status.PERMISSION_DENIED.withDescription(
          "this RPC declares no permission; add the option (permission) to it in its .proto file");

  private static final Status MISSING =
      Status.UNAUTHENTICATED.withDescription(
          "authorization: missing (expected: 'Bearer TOKEN', a token as basic password, or a login)");
  private static final Status WRONG_TOKEN =
      Status.UNAUTHENTICATED.withDescription(
          "authorization: the token is invalid, expired or revoked");
  private static final Status EXPIRED_SESSION =
      Status.UNAUTHENTICATED.withDescription(
          "the session has expired or was revoked; log in again");
  private static final String MAY_BE_REVOKED =
      "authorization: the server has lost a document file that may have revoked this token; use a new token, or ask an administrator to recover the documents or accept the loss";
  private static final Status STARTING =
      Status.UNAVAILABLE.withDescription(
          "the server is starting and has not loaded its tokens yet; try again");

  private final CredentialRegistry credentials;
  private final TeamDirectory teams;
  private final Audit audit;
  private final TrustedProxies proxies;
  private final Optional<ClusterToken> cluster;

  /**
   * @param cluster empty if no other server may call the internal service
   */
  public Gate(
      CredentialRegistry credentials,
      TeamDirectory teams,
      Audit audit,
      TrustedProxies proxies,
      Optional<ClusterToken> cluster) {
    this.cluster = cluster;
    this.proxies = proxies;
    this.credentials = credentials;
    this.teams = teams;
    this.audit = audit;
  }

  /** The decorator for all routes of an HTTP server. */
  public DecoratingHttpServiceFunction http() {
    return new HttpGate(this, audit);
  }

  /** The interceptor for all methods of a gRPC server. */
  public ServerInterceptor grpc() {
    return new GrpcGate(this, audit);
  }

  /**
   * @param presented the credentials; the first valid one is used
   * @param chosenTenant the value of the request's tenant header
   */
  AccessDecision decide(
      AccessRequirement requirement,
      List<PresentedCredential> presented,
      @Nullable String chosenTenant) {
    if (requirement.kind() == AccessRequirement.Kind.OPEN) {
      return new AccessDecision.Open();
    }
    if (requirement.kind() == AccessRequirement.Kind.CLUSTER) {
      return cluster.isPresent() && cluster.get().isAmong(presented)
          ? new AccessDecision.Open()
          : new AccessDecision.Rejected(ClusterToken.REJECTED, Optional.empty(), "");
    }
    for (PresentedCredential credential : presented) {
      Optional<Identity> identity = credentials.verify(credential.kind(), credential.secret());
      // During startup, accept known ingest tokens: an exporter that waits too long drops data.
      // The services of a team may still be outdated.
      boolean isKnownSender =
          identity.isPresent()
              && identity.get().memberships().isEmpty()
              && requirement.permission() == Permission.INGEST;
      if (!isKnownSender && !credentials.isAuthoritative(identity)) {
        return new AccessDecision.Rejected(STARTING, Optional.empty(), "");
      }
      if (identity.isPresent()) {
        return authorize(requirement, identity.get().current(teams), chosenTenant);
      }
    }
    Status status = presented.isEmpty() ? MISSING : notValid(presented.getFirst(), requirement);
    return requirement.kind() == AccessRequirement.Kind.OPTIONAL
        ? new AccessDecision.Open()
        : new AccessDecision.Rejected(status, Optional.empty(), "");
  }

  private Status notValid(PresentedCredential presented, AccessRequirement requirement) {
    if (presented.kind() == Credential.Kind.SESSION) {
      return EXPIRED_SESSION;
    }
    if (!credentials.mayBeRevoked(presented.kind(), presented.secret())) {
      return WRONG_TOKEN;
    }
    // The token may well be valid. An exporter retries after UNAVAILABLE, and otherwise drops data.
    boolean isExport = requirement.permission() == Permission.INGEST;
    return (isExport ? Status.UNAVAILABLE : Status.UNAUTHENTICATED).withDescription(MAY_BE_REVOKED);
  }

  static AccessDecision authorize(
      AccessRequirement requirement, Identity identity, @Nullable String chosenTenant) {
    Permission permission = requirement.permission();
    return switch (requirement.kind()) {
      case OPEN, OPTIONAL, KNOWN -> new AccessDecision.Admitted(identity, "");
      case TENANT ->
          inTenant(
              requirement,
              identity,
              chosenTenant != null
                  ? chosenTenant
                  : identity.onlyTenant(permission).orElse(DEFAULT_TENANT));
      case CLUSTER -> new AccessDecision.Rejected(ClusterToken.REJECTED, Optional.of(identity), "");
      case UNDECLARED -> new AccessDecision.Rejected(UNDECLARED, Optional.of(identity), "");
      case SELF -> inTenant(requirement, identity, SELF_TENANT);
      case SOME_TENANT ->
          identity.mayInAnyTenant(permission)
                  || (requirement.admitsTeams()
                      && identity.memberships().stream().anyMatch(one -> one.allows(permission)))
              ? new AccessDecision.Admitted(identity, "")
              : denyMissingPermission(identity, permission, "any tenant", "");
      case ALL_TENANTS ->
          identity.mayInAllTenants(permission)
              ? new AccessDecision.Admitted(identity, "")
              : denyMissingPermission(identity, permission, "all tenants", "");
    };
  }

  private static AccessDecision inTenant(
      AccessRequirement requirement, Identity identity, String tenant) {
    if (!TenantName.isValid(tenant)) {
      return new AccessDecision.Rejected(
          Status.INVALID_ARGUMENT.withDescription(
              TENANT_HEADER + ": invalid tenant name (expected: " + TenantName.RULE + ")"),
          Optional.of(identity),
          "");
    }
    Permission permission = requirement.permission();
    Optional<ServiceScope> scope = identity.scope(permission, tenant);
    if (scope.isEmpty()) {
      return denyMissingPermission(identity, permission, "the tenant " + tenant, tenant);
    }
    if (scope.get().isAll() || requirement.admitsTeams()) {
      return new AccessDecision.Admitted(identity, tenant, scope.get());
    }
    String description =
        "this request concerns all services, but %s is restricted to those of the team %s (expected: the %s permission for the whole tenant %s)"
            .formatted(
                identity.principal(), String.join(", ", scope.get().teams()), permission, tenant);
    return new AccessDecision.Rejected(
        Status.PERMISSION_DENIED.withDescription(description), Optional.of(identity), tenant);
  }

  private static AccessDecision denyMissingPermission(
      Identity identity, Permission permission, String where, String tenant) {
    String description =
        identity.unrestrictedGrants().isEmpty()
            ? identity.principal()
                + " no longer belongs to a team, or the team was deleted or is unreadable; log in again, or ask an administrator"
            : "%s may not %s in %s (expected: a credential with that permission%s)"
                .formatted(
                    identity.principal(),
                    permission,
                    where,
                    tenant.isEmpty() ? "" : ", or another " + TENANT_HEADER);
    return new AccessDecision.Rejected(
        Status.PERMISSION_DENIED.withDescription(description), Optional.of(identity), tenant);
  }

  /**
   * Checks a credential again, for streaming responses.
   *
   * @throws StatusRuntimeException if the credential has since expired or been revoked, or its
   *     teams have changed
   */
  void checkStillValid(Identity identity) {
    if (!credentials.isStillValid(identity)) {
      throw Status.UNAUTHENTICATED
          .withDescription(
              "the credential expired or was revoked during the call; authenticate again")
          .asRuntimeException();
    }
    if (!identity.current(teams).equals(identity)) {
      throw Status.UNAVAILABLE
          .withDescription("the caller's teams changed during the call; try again")
          .asRuntimeException();
    }
  }

  /** The client's address. */
  String peer(ServiceRequestContext request) {
    return proxies.clientOf(request);
  }

  /** The client's address. Only a call within the process may name it in {@link #PEER_HEADER}. */
  String peer(ServerCall<?, ?> call, Metadata headers) {
    return call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR)
            instanceof InetSocketAddress address
        ? proxies.clientOf(
            address.getAddress(),
            Objects.requireNonNullElse(headers.getAll(FORWARDED_FOR), List.of()))
        : Objects.requireNonNullElse(headers.get(PEER), "");
  }

  void noteRejection(AccessDecision.Rejected rejected, String action, String peer) {
    Status status = rejected.status();
    if (status.getCode() != Status.Code.UNAVAILABLE) {
      audit.note(
          new AuditEvent(
              AuditEvent.Kind.REFUSAL,
              rejected.identity().map(Identity::principal).orElse(""),
              rejected.identity().map(Identity::credentialId).orElse(""),
              rejected.tenant(),
              action,
              "",
              status.getCode() + ": " + status.getDescription(),
              peer));
    }
  }
}
