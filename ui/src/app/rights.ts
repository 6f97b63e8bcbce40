import { DEFAULT_TENANT, hasRight, useIdentity, type Right } from "../api/identity";
import { useSession } from "./session";

/**
 * The permission error to show for the current tenant; undefined if the user has the permission.
 */
export function usePermissionError(right: Right): string | undefined {
  const { tenant } = useSession().http;
  return hasRight(useIdentity(), right, tenant)
    ? undefined
    : `You need the ${right} permission in tenant ${tenant || DEFAULT_TENANT}.`;
}
