import type { Identity } from "../api/identity";
import { LocalValue } from "./localValue";

/**
 * `unknown`: nothing is shown until the server returns the identity. `open`: the pages are shown.
 * `out`: the login is shown. `ended`: the login is shown, and the pages keep their state behind it.
 * `left`: the document is being replaced.
 */
export type Phase = "unknown" | "open" | "out" | "ended" | "left";

/**
 * The owner of the data in browser storage: empty for none, null if the server is not known to
 * require a login.
 */
const owner = new LocalValue("heliograph.owner", (text) => text);

/** Storage keys without user or tenant data. All other keys are cleared when the owner changes. */
const IMPERSONAL = /^heliograph\.(theme|rail|zone|owner)$/;

/** Tracks the login phase of a page load, and clears a user's data when the user changes. */
export class Visit {
  /** If the server has never required a login, the first queries do not wait for the identity. */
  private now: Phase = owner.read() === null ? "open" : "unknown";
  /** The principal and grants with which the cached responses were fetched. */
  private holder: string | undefined;
  private readonly listeners = new Set<() => void>();

  readonly phase = (): Phase => this.now;

  readonly follow = (listener: () => void): (() => void) => {
    this.listeners.add(listener);
    return () => this.listeners.delete(listener);
  };

  /** Applies the identity that the server returned. */
  meet(identity: Identity): void {
    if (this.now !== "left") {
      this.enter(this.phaseWith(identity));
    }
  }

  /** After a logout. */
  leave(): void {
    handOver("");
    this.enter("left");
  }

  private phaseWith({ requiresAuthentication, principal, grants }: Identity): Phase {
    const before = owner.read();
    if (!requiresAuthentication) {
      if (before !== null) {
        owner.write(null);
      }
      return "open";
    }
    if (principal === "") {
      owner.write(before ?? "");
      // An expired session keeps the stored owner; a logout in another tab clears it.
      return this.holder === undefined ? "out" : before ? "ended" : "left";
    }
    if (before && before !== principal) {
      handOver(principal);
      return "left";
    }
    owner.write(principal);
    const holder = JSON.stringify([principal, grants]);
    this.holder ??= holder;
    return this.holder === holder ? "open" : "left";
  }

  private enter(next: Phase): void {
    if (next !== this.now) {
      this.now = next;
      this.listeners.forEach((listener) => listener());
    }
  }
}

function handOver(principal: string): void {
  try {
    Object.keys(localStorage)
      .filter((key) => key.startsWith("heliograph.") && !IMPERSONAL.test(key))
      .forEach((key) => localStorage.removeItem(key));
  } catch {
    // Storage is disabled, so there is nothing to clear.
  }
  owner.write(principal);
}

export const visit = new Visit();
