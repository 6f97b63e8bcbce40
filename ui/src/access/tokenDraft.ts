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
  /** Like `tenants`; none for the whole tenant. */
  readonly teams?: string;
  /** Days until expiry; 0 for never. */
  readonly days: number;
}

function namesIn(text: string): string[] {
  return [...new Set(text.split(/[\s,]+/).filter((one) => one !== ""))];
}

/** The request to create the token, or a validation message. */
export function tokenOf(draft: TokenDraft, nowMillis: number): TokenRequest | string {
  const name = draft.name.trim();
  const tenants = draft.allTenants ? [] : namesIn(draft.tenants);
  const teams = namesIn(draft.teams ?? "");
  if (name === "") {
    return "Give the token a name.";
  }
  if (draft.rights.length === 0) {
    return "Choose at least one permission.";
  }
  if (tenants.length === 0 && !draft.allTenants) {
    return "Name at least one tenant.";
  }
  if (teams.length > 0 && tenants.length !== 1) {
    return "A token of a team needs exactly one tenant.";
  }
  const end = unixNanos(
    draft.days === 0 ? 0n : unixNanosOfMillis(nowMillis) + BigInt(draft.days) * BigInt(DAY),
  );
  return {
    name,
    grant: {
      rights: RIGHTS.filter((right) => draft.rights.includes(right)),
      tenants: teams.length > 0 ? [] : tenants,
      allTenants: draft.allTenants,
      teams,
      teamTenant: teams.length > 0 ? tenants[0]! : "",
      services: [],
    },
    end,
  };
}
