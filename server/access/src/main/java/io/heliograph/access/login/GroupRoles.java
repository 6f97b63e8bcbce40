package io.heliograph.access.login;

import static com.google.common.base.Preconditions.checkArgument;

import io.heliograph.access.Grant;
import io.heliograph.access.Permission;
import io.heliograph.base.tenant.TenantName;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** Maps groups to roles in tenants. Immutable. */
public final class GroupRoles {

  private static final String ANY_GROUP = "*";
  private static final String ALL_TENANTS = "";
  private static final String EXPECTED =
      "GROUP=ROLE or GROUP=ROLE:TENANT, with the role viewer, editor or administrator";

  private record Entry(String group, Permission permission, String tenant) {}

  private final List<Entry> entries;

  private GroupRoles(List<Entry> entries) {
    this.entries = entries;
  }

  /**
   * Reads entries of the form {@code GROUP=ROLE} or {@code GROUP=ROLE:TENANT}.
   *
   * @throws IllegalArgumentException if the list is empty or an entry is invalid
   */
  public static GroupRoles parse(List<String> entries) {
    checkArgument(!entries.isEmpty(), "none, so no user could log in (expected: %s)", EXPECTED);
    return new GroupRoles(entries.stream().map(GroupRoles::entry).toList());
  }

  private static Entry entry(String text) {
    // A group name may contain '=' and ':'; role and tenant names contain neither.
    int equals = text.lastIndexOf('=');
    String group = text.substring(0, Math.max(equals, 0)).strip();
    String[] role = text.substring(equals + 1).split(":", 2);
    Permission permission =
        Permission.ofRole(role[0].strip().toLowerCase(Locale.ROOT)).orElse(null);
    if (group.isEmpty() || permission == null) {
      throw new IllegalArgumentException("'" + text + "' (expected: " + EXPECTED + ")");
    }
    if (role.length == 1) {
      return new Entry(group, permission, ALL_TENANTS);
    }
    String tenant = role[1].strip();
    checkArgument(!tenant.equals("*"), "'%s' (expected: GROUP=ROLE for all tenants)", text);
    checkArgument(
        TenantName.isValid(tenant), "'%s' (expected: a tenant of %s)", text, TenantName.RULE);
    return new Entry(group, permission, tenant);
  }

  /** Whether any role depends on group membership. */
  boolean namesGroups() {
    return entries.stream().anyMatch(entry -> !entry.group.equals(ANY_GROUP));
  }

  /** One grant for each role that a member of these groups has. */
  List<Grant> grantsOf(Set<String> groups) {
    Map<Permission, Set<String>> tenants = new EnumMap<>(Permission.class);
    for (Entry entry : entries) {
      if (entry.group.equals(ANY_GROUP) || groups.contains(entry.group)) {
        tenants.computeIfAbsent(entry.permission, _ -> new HashSet<>()).add(entry.tenant);
      }
    }
    List<Grant> grants = new ArrayList<>();
    tenants.forEach((permission, names) ->
        grants.add(new Grant(Set.of(permission), names.contains(ALL_TENANTS) ? Set.of() : names)));
    return grants;
  }
}
