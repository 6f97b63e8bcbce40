package io.heliograph.access;

import io.grpc.Context;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Who has shown a credential, and what he may do.
 *
 * @param principal the name that documents and the audit log have; empty where nobody is asked
 * @param credentialId of the token or session; no secret
 * @param end of the credential; empty if it has none
 */
public record Identity(
    String principal, String credentialId, List<Grant> grants, Optional<Instant> end) {

  /** Has the audit log, which tells of all tenants. Nobody changes it. */
  public static final String AUDIT_TENANT = "_audit";

  /** Has the tokens and sessions as documents. No call is answered for it. */
  public static final String CREDENTIAL_TENANT = "_access";

  /** Everybody, on a server without authentication. */
  public static final Identity ANYBODY =
      new Identity("", "", List.of(Grant.everywhere(Right.ADMINISTER)), Optional.empty());

  /** Of the call that a thread serves; absent if the caller is not known. */
  public static final Context.Key<Identity> OF_CALL = Context.key("heliograph-identity");

  public Identity {
    grants = List.copyOf(grants);
  }

  public boolean may(Right right, String tenant) {
    if (tenant.equals(CREDENTIAL_TENANT)) {
      return false;
    }
    if (tenant.equals(AUDIT_TENANT)) {
      return right == Right.READ
          && (mayEverywhere(Right.ADMINISTER) || tenantsWith(right).contains(tenant));
    }
    for (Grant grant : grants) {
      if (grant.gives(right) && (grant.isForAllTenants() || grant.tenants().contains(tenant))) {
        return true;
      }
    }
    return false;
  }

  /** Whether he has the right in all tenants, those to come included. */
  public boolean mayEverywhere(Right right) {
    return grants.stream().anyMatch(grant -> grant.gives(right) && grant.isForAllTenants());
  }

  /** Whether he has the right in any tenant. */
  public boolean maySomewhere(Right right) {
    return grants.stream().anyMatch(grant -> grant.gives(right));
  }

  /** Whether he administers all tenants of the grant, and so may give it and take it away. */
  public boolean administers(Grant grant) {
    return mayEverywhere(Right.ADMINISTER)
        || (!grant.isForAllTenants()
            && grant.tenants().stream().allMatch(tenant -> may(Right.ADMINISTER, tenant)));
  }

  /** The tenant of his requests that name none: the only one that he has the right in, if so. */
  public Optional<String> onlyTenant(Right right) {
    String only = null;
    for (Grant grant : grants) {
      if (grant.gives(right)) {
        if (grant.tenants().size() != 1 || (only != null && !grant.tenants().contains(only))) {
          return Optional.empty();
        }
        only = grant.tenants().iterator().next();
      }
    }
    return Optional.ofNullable(only);
  }

  private Set<String> tenantsWith(Right right) {
    return grants.stream()
        .filter(grant -> grant.gives(right))
        .flatMap(grant -> grant.tenants().stream())
        .collect(Collectors.toSet());
  }
}
