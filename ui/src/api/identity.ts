import { useSyncExternalStore } from "react";
import {
  readGetIdentityResponse,
  type GetIdentityResponse as Identity,
  type Grant,
} from "./generated/readers/access";
import { HttpClient } from "./http";

export type { Grant, Identity };

export const RIGHTS = ["ingest", "read", "write", "administer"] as const;
export type Right = (typeof RIGHTS)[number];

export const DEFAULT_TENANT = "default";
/** Has the audit log, as log records. */
export const AUDIT_TENANT = "_audit";

/** Whether a grant has a permission, directly or through a broader one. */
function includes({ rights }: Grant, right: Right): boolean {
  return (
    rights.includes(right) ||
    rights.includes("administer") ||
    (right === "read" && rights.includes("write"))
  );
}

/** The grants that give a permission in a tenant, for all its services or for a team. */
export function grantsWith(identity: Identity | undefined, right: Right, tenant: string): Grant[] {
  return (identity?.grants ?? []).filter(
    (grant) =>
      includes(grant, right) &&
      (grant.allTenants || tenantsOf(grant).includes(tenant || DEFAULT_TENANT)),
  );
}

function tenantsOf({ tenants, teamTenant }: Grant): readonly string[] {
  return teamTenant ? [teamTenant] : tenants;
}

/**
 * Whether to offer an action that needs a permission. True until the identity is known, because the
 * server enforces access.
 *
 * @param tenant as in `useSession().http.tenant`, where the default tenant is empty
 */
export function hasRight(identity: Identity | undefined, right: Right, tenant: string): boolean {
  if (!identity?.requiresAuthentication) {
    return true;
  }
  return tenant === AUDIT_TENANT
    ? right === "read" && (administersAll(identity) || readableTenants(identity).includes(tenant))
    : grantsWith(identity, right, tenant).length > 0;
}

/** False without authentication, where there are no users to administer. */
export function administersAll(identity: Identity | undefined): boolean {
  return (
    identity?.requiresAuthentication === true &&
    identity.grants.some((grant) => grant.allTenants && includes(grant, "administer"))
  );
}

/**
 * The tenants named in the grants, sorted. A grant for all tenants counts as the default tenant.
 */
export function readableTenants(identity: Identity | undefined): string[] {
  const grants = identity?.requiresAuthentication
    ? identity.grants.filter((grant) => includes(grant, "read"))
    : [];
  return [
    ...new Set(grants.flatMap((grant) => (grant.allTenants ? [DEFAULT_TENANT] : tenantsOf(grant)))),
  ].sort();
}

/**
 * The tenant for a URL without one: the default tenant (empty), unless only others are readable.
 */
export function firstTenant(identity: Identity | undefined): string {
  return hasRight(identity, "read", "") ? "" : (readableTenants(identity)[0] ?? "");
}

let known: Identity | undefined;
let shown: Identity | undefined;
let lastRequest = 0;
let lastResponse = 0;
const listeners = new Set<() => void>();

const RETRY_MILLIS = 2_000;

/** Fetches the identity, retrying until the server responds. Superseded responses are ignored. */
export async function refreshIdentity(): Promise<void> {
  const request = ++lastRequest;
  try {
    const response = readGetIdentityResponse(await new HttpClient("").getJson("/identity"));
    if (request > lastResponse) {
      lastResponse = request;
      known = response;
      shown =
        response.requiresAuthentication && response.principal === "" && shown?.principal
          ? shown
          : response;
      listeners.forEach((listener) => listener());
    }
  } catch {
    setTimeout(() => request === lastRequest && void refreshIdentity(), RETRY_MILLIS);
  }
}

/** The identity that the server last returned. */
export function knownIdentity(): Identity | undefined {
  return known;
}

/** @returns a function that unsubscribes */
export function followIdentity(listener: () => void): () => void {
  listeners.add(listener);
  return () => listeners.delete(listener);
}

/**
 * Undefined until the server responds; pages do not wait for it. The value is kept when a session
 * ends, so that the pages behind the login keep their tenant and forms.
 */
export function useIdentity(): Identity | undefined {
  return useSyncExternalStore(followIdentity, () => shown);
}
