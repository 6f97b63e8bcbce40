package io.heliograph.access;

import io.grpc.Context;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * An authenticated caller and its permissions.
 *
 * @param principal the name used in documents and the audit log; empty without authentication
 * @param credentialId the ID of the token or session; not secret
 * @param end when the credential expires; empty if it never does
 */
public record Identity(
    String principal, String credentialId, List<Grant> grants, Optional<Instant> end) {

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
    for (Grant grant : grants) {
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
