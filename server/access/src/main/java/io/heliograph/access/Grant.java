package io.heliograph.access;

import java.util.Set;

/**
 * A set of permissions in some or all tenants.
 *
 * @param tenants empty for all
 */
public record Grant(Set<Permission> rights, Set<String> tenants) {

  public Grant {
    rights = Set.copyOf(rights);
    tenants = Set.copyOf(tenants);
  }

  /** Grants a permission in all tenants. */
  public static Grant everywhere(Permission permission) {
    return new Grant(Set.of(permission), Set.of());
  }

  public boolean isForAllTenants() {
    return tenants.isEmpty();
  }

  public boolean allows(Permission permission) {
    for (Permission given : rights) {
      if (given.includes(permission)) {
        return true;
      }
    }
    return false;
  }
}
