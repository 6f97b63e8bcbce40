import type { Grant } from "../api/identity";
import { formatWall } from "../time/format";
import type { UnixNanos } from "../time/units";

const LOGIN_ERRORS = new Map([
  ["denied", "Your provider has refused the login, or it was cancelled."],
  [
    "no-role",
    "Your provider knows you, but none of your groups has a role here. Ask an administrator of this server.",
  ],
  ["expired", "The login took too long, or began in another browser. Try again."],
  [
    "provider",
    "The provider could not be reached, or its answer was not valid. The server’s log says more.",
  ],
]);

/** Anybody can write a link with any code, so the code itself is never shown. */
export function loginErrorText(code: string | null): string | undefined {
  return code === null ? undefined : (LOGIN_ERRORS.get(code) ?? "The login has failed. Try again.");
}

export function rightsText({ rights }: Grant): string {
  return rights.join(", ");
}

export function tenantsText({ tenants, allTenants }: Grant): string {
  return allTenants ? "all tenants" : tenants.join(", ");
}

/** To the minute. */
export function timeText(time: UnixNanos): string {
  return time === 0n ? "never" : formatWall(time).slice(0, 16);
}
