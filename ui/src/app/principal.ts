import { useIdentity } from "../api/identity";
import { LocalValue, useLocalValue } from "./localValue";

const CHARACTERS_MAX = 200;
const principal = new LocalValue("heliograph.principal", (text) => text ?? "");

/**
 * The author name for changes from this browser: the logged-in user or, without authentication, the
 * name from the settings.
 */
export function usePrincipal(): string {
  const identity = useIdentity();
  const chosen = useLocalValue(principal);
  return identity?.requiresAuthentication ? identity.principal : chosen;
}

export function setPrincipal(name: string): void {
  const known = name.trim().slice(0, CHARACTERS_MAX);
  principal.write(known === "" ? null : known);
}
