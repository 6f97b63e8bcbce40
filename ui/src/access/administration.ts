import { AUDIT_TENANT, hasRight, type Identity } from "../api/identity";
import type { SharedSearch } from "../app/search";

/** The tenants that are administered by name; see `administersAll` for the rest. */
export function administeredTenants(identity: Identity): string[] {
  return [
    ...new Set(
      identity.grants
        .filter((grant) => grant.rights.includes("administer"))
        .flatMap((grant) => grant.tenants),
    ),
  ].sort();
}

export function makesTokens(identity: Identity | undefined): boolean {
  return (
    identity?.grants.some(
      (grant) => grant.rights.includes("administer") && grant.teams.length === 0,
    ) === true && identity.requiresAuthentication
  );
}

/** The administration pages that the user can access. */
export function administrationLinks(identity: Identity | undefined, shared: SharedSearch) {
  const audit = { ...shared, tenant: AUDIT_TENANT };
  return [
    ...(makesTokens(identity)
      ? [
          {
            name: "Tokens",
            hint: "for exporters and API clients",
            to: "/tokens",
            search: shared,
          } as const,
          { name: "Teams", hint: "access by service", to: "/teams", search: shared } as const,
        ]
      : []),
    ...(identity?.requiresAuthentication && hasRight(identity, "read", AUDIT_TENANT)
      ? [{ name: "Audit log", hint: "actions by user", to: "/logs", search: audit } as const]
      : []),
  ];
}
