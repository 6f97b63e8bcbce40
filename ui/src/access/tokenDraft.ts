import { RIGHTS, type Right } from "../api/identity";
import type { TokenRequest } from "../api/tokens";
import { DAY, unixNanos, unixNanosOfMillis } from "../time/units";

/** The form state of a new token. */
export interface TokenDraft {
  readonly name: string;
  readonly rights: readonly Right[];
  /** Separated by commas or blanks. */
  readonly tenants: string;
  readonly allTenants: boolean;
  /** Days until expiry; 0 for never. */
  readonly days: number;
}

/** The request to create the token, or a validation message. */
export function tokenOf(draft: TokenDraft, nowMillis: number): TokenRequest | string {
  const name = draft.name.trim();
  const tenants = draft.allTenants
    ? []
    : [...new Set(draft.tenants.split(/[\s,]+/).filter((one) => one !== ""))];
  if (name === "") {
    return "Give the token a name.";
  }
  if (draft.rights.length === 0) {
    return "Choose at least one permission.";
  }
  if (tenants.length === 0 && !draft.allTenants) {
    return "Name at least one tenant.";
  }
  const end = unixNanos(
    draft.days === 0 ? 0n : unixNanosOfMillis(nowMillis) + BigInt(draft.days) * BigInt(DAY),
  );
  return {
    name,
    grant: {
      rights: RIGHTS.filter((right) => draft.rights.includes(right)),
      tenants,
      allTenants: draft.allTenants,
    },
    end,
  };
}
