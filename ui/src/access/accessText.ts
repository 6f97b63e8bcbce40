import type { Grant } from "../api/identity";
import { formatMinute } from "../time/format";
import type { UnixNanos } from "../time/units";

const LOGIN_ERRORS = new Map([
  ["denied", "The login was cancelled, or your identity provider denied it."],
  [
    "no-role",
    "You are authenticated, but none of your groups has a role on this server. Contact an administrator.",
  ],
  [
    "too-many-groups",
    "You are in too many groups, so your identity provider sent none. Ask an administrator to have it send only the groups that are assigned to this application, or to use app roles.",
  ],
  ["expired", "The login took too long, or began in another browser. Try again."],
  [
    "provider",
    "The identity provider is unreachable or sent an invalid response. See the server log for details.",
  ],
]);

/** Anyone can put any code in a link, so the code itself is never shown. */
export function loginErrorText(code: string | null): string | undefined {
  return code === null ? undefined : (LOGIN_ERRORS.get(code) ?? "Login failed. Try again.");
}

export function rightsText({ rights }: Grant): string {
  return rights.join(", ");
}

export function tenantsText({ tenants, allTenants, teams, teamTenant }: Grant): string {
  if (teams.length > 0) {
    return `${teamTenant} (team ${teams.join(", ")})`;
  }
  return allTenants ? "all tenants" : tenants.join(", ");
}

/** To the minute. */
export function timeText(time: UnixNanos): string {
  return time === 0n ? "never" : formatMinute(time);
}
