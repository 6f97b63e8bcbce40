import { DEFAULT_TENANT, hasRight, useIdentity, type Right } from "../api/identity";
import { isDenied, mayChange, type Rpc } from "../api/scope";
import { useSession } from "./session";

/**
 * The permission error to show for the current tenant; undefined if the user has the permission.
 *
 * @param owner the team of the document to change; empty if it has none
 */
export function usePermissionError(right: Right, owner?: string): string | undefined {
  const { tenant } = useSession().http;
  const identity = useIdentity();
  if (!hasRight(identity, right, tenant)) {
    return `You need the ${right} permission in tenant ${tenant || DEFAULT_TENANT}.`;
  }
  return owner === undefined || mayChange(identity, owner, right, tenant)
    ? undefined
    : `You need the ${right} permission ${owner ? `in team ${owner}` : "for the whole tenant"}.`;
}

/** Returns a test for the RPCs that the user cannot call as a member of teams. */
export function useIsDenied(): (rpc: Rpc | undefined, right?: Right) => boolean {
  const { tenant } = useSession().http;
  const identity = useIdentity();
  return (rpc, right = "read") => rpc !== undefined && isDenied(identity, rpc, right, tenant);
}

/** The pages that are denied to teams, with the RPC that each depends on. */
const PAGE_RPCS: Readonly<Record<string, Rpc>> = {
  "/usage": "AdminService/GetUsage",
  "/retention": "RetentionService/ListRetentionRules",
  "/settings/ingest": "AdminService/WatchIngest",
  "/settings/storage": "AdminService/GetUsage",
  "/settings/limits": "AdminService/ListLimits",
  "/settings/servers": "ClusterService/ListShards",
  "/settings/queries": "AdminService/ListSlowQueries",
};

/** Returns a test for the paths of the pages that the user can open. */
export function useMayOpen(): (path: string) => boolean {
  const denies = useIsDenied();
  return (path) => !denies(PAGE_RPCS[path]);
}
