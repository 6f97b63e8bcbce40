import {
  readCreateTokenResponse,
  readListTokensResponse,
  type ListTokensResponse,
  type CreateTokenResponse as CreatedToken,
  type Token,
} from "./generated/readers/access";
import type { HttpClient } from "./http";
import { enumJson } from "./wire";

export type { CreatedToken, Token };

export type TokenRequest = Pick<Token, "name" | "grant" | "end">;

/** Those whose tenants the caller administers, by name. */
export async function listTokens(
  http: HttpClient,
  signal?: AbortSignal,
): Promise<ListTokensResponse> {
  return readListTokensResponse(await http.call("AccessService/ListTokens", {}, signal));
}

export async function createToken(
  http: HttpClient,
  { name, grant, end }: TokenRequest,
): Promise<CreatedToken> {
  // A server without teams rejects their fields, even if they are empty.
  const { tenants, allTenants, teams, teamTenant } = grant;
  const request = {
    name,
    grant: {
      tenants,
      allTenants,
      ...(teams.length > 0 && { teams, teamTenant }),
      rights: grant.rights.map((right) => enumJson("RIGHT_", right)),
    },
    endUnixNano: String(end),
  };
  return readCreateTokenResponse(await http.call("AccessService/CreateToken", request));
}

/** Returns a warning if the revocation is not yet backed up. */
export async function revokeToken(http: HttpClient, id: string): Promise<readonly string[]> {
  const { warnings } = await http.call("AccessService/RevokeToken", { id });
  return warnings ?? [];
}
