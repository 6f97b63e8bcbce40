package io.heliograph.access;

import io.grpc.Context;
import io.heliograph.api.team.OwnerPermissions;
import io.heliograph.base.tenant.ServiceScope;
import io.heliograph.base.tenant.TeamDetails;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An authenticated caller and its permissions.
 *
 * @param principal the name used in documents and the audit log; empty without authentication
 * @param credentialId the ID of the token or session; not secret
 * @param grants the permissions for whole tenants
 * @param memberships the permissions that are restricted to teams. The methods named {@code may...}
 *     ignore them
 * @param end when the credential expires; empty if it never does
 */
public record Identity(
    String principal,
    String credentialId,
    List<Grant> grants,
    List<Membership> memberships,
    Optional<Instant> end) {

  /** The tenant of the audit log, which covers all tenants. Read-only for every caller. */
  public static final String AUDIT_TENANT = "_audit";

  /** The tenant that stores tokens and sessions as documents. No API call can access it. */
  public static final String CREDENTIAL_TENANT = "_access";

  /** The identity of every caller on a server without authentication. */
  public static final Identity ANONYMOUS =
      new Identity("", "", List.of(Grant.everywhere(Permission.ADMINISTER)), Optional.empty());

  /** The identity of the current gRPC call; absent if the caller is not authenticated. */
  public static final Context.Key<Identity> OF_CALL = Context.key("heliograph-identity");

  public Identity {
    grants = List.copyOf(grants);
    memberships = List.copyOf(memberships);
  }

  /** An identity without teams. */
  public Identity(
      String principal, String credentialId, List<Grant> grants, Optional<Instant> end) {
    this(principal, credentialId, grants, List.of(), end);
  }

  /** This identity with another principal. */
  public Identity named(String name) {
    return name.equals(principal)
        ? this
        : new Identity(name, credentialId, grants, memberships, end);
  }

  /** This identity with its memberships as their teams define them now. */
  public Identity current(TeamDirectory teams) {
    return memberships.isEmpty()
        ? this
        : new Identity(
            principal,
            credentialId,
            grants,
            memberships.stream().flatMap(one -> one.current(teams).stream()).toList(),
            end);
  }

  /**
   * The services for which the caller has a permission; empty if neither a grant nor a team gives
   * it.
   */
  public Optional<ServiceScope> scope(Permission permission, String tenant) {
    if (may(permission, tenant)) {
      return Optional.of(ServiceScope.ALL);
    }
    List<Membership> allowing = membershipsWith(permission, tenant).toList();
    return allowing.isEmpty()
        ? Optional.empty()
        : Optional.of(
            ServiceScope.of(
                    allowing.stream().map(Membership::team).toList(),
                    allowing.stream().flatMap(one -> one.services().stream()).toList())
                .with(
                    allowing.stream()
                        .map(Membership::details)
                        .reduce(TeamDetails.NONE, TeamDetails::plus)));
  }

  /**
   * A team's documents are for its members and the tenant's administrators, not for all editors.
   */
  public OwnerPermissions ownerPermissions(String tenant) {
    return new OwnerPermissions(
        owners(Permission.WRITE, tenant), owners(Permission.ADMINISTER, tenant));
  }

  private Predicate<String> owners(Permission permission, String tenant) {
    return team ->
        may(team.isEmpty() ? permission : Permission.ADMINISTER, tenant)
            || membershipsWith(permission, tenant).anyMatch(one -> one.team().equals(team));
  }

  private Stream<Membership> membershipsWith(Permission permission, String tenant) {
    return memberships.stream()
        .filter(one -> one.tenant().equals(tenant) && one.allows(permission));
  }

  /** The grants, and the memberships without their restriction to teams. */
  public List<Grant> unrestrictedGrants() {
    return memberships.isEmpty()
        ? grants
        : Stream.concat(grants.stream(), memberships.stream().map(Membership::unrestricted))
            .toList();
  }

  public boolean may(Permission permission, String tenant) {
    if (tenant.equals(CREDENTIAL_TENANT)) {
      return false;
    }
    if (tenant.equals(AUDIT_TENANT)) {
      return permission == Permission.READ
          && (mayInAllTenants(Permission.ADMINISTER) || tenantsWith(permission).contains(tenant));
    }
    for (Grant grant : grants) {
      if (grant.allows(permission)
          && (grant.isForAllTenants() || grant.tenants().contains(tenant))) {
        return true;
      }
    }
    return false;
  }

  /** Whether the caller has the permission in all tenants, including future ones. */
  public boolean mayInAllTenants(Permission permission) {
    return grants.stream().anyMatch(grant -> grant.allows(permission) && grant.isForAllTenants());
  }

  /** Whether the caller has the permission in at least one tenant. */
  public boolean mayInAnyTenant(Permission permission) {
    return grants.stream().anyMatch(grant -> grant.allows(permission));
  }

  /** Whether the caller administers all tenants of the grant, and so may issue and revoke it. */
  public boolean administers(Grant grant) {
    return mayInAllTenants(Permission.ADMINISTER)
        || (!grant.isForAllTenants()
            && grant.tenants().stream().allMatch(tenant -> may(Permission.ADMINISTER, tenant)));
  }

  /** The only tenant in which the caller has the permission, if any; the default for requests. */
  public Optional<String> onlyTenant(Permission permission) {
    String only = null;
    for (Grant grant : unrestrictedGrants()) {
      if (grant.allows(permission)) {
        if (grant.tenants().size() != 1 || (only != null && !grant.tenants().contains(only))) {
          return Optional.empty();
        }
        only = grant.tenants().iterator().next();
      }
    }
    return Optional.ofNullable(only);
  }

  private Set<String> tenantsWith(Permission permission) {
    return grants.stream()
        .filter(grant -> grant.allows(permission))
        .flatMap(grant -> grant.tenants().stream())
        .collect(Collectors.toSet());
  }
}
