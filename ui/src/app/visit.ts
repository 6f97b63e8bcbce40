import type { Identity } from "../api/identity";
import { Kept } from "./kept";

/**
 * `unknown`: nothing shows until the server has said who is there. `open`: the pages show. `out`: the login does.
 * `ended`: the login does, and the pages wait behind it as they were. `left`: the document is being replaced.
 */
export type Phase = "unknown" | "open" | "out" | "ended" | "left";

/** Whose things the browser's storage has: empty for nobody's, null where the server is not known to ask. */
const owner = new Kept("heliograph.owner", (text) => text);

/** What says nothing of a person or of a tenant's data. All else that is kept goes with its owner. */
const IMPERSONAL = /^heliograph\.(theme|rail|zone|owner)$/;

/** One document's stay: which phase it is in, and that nothing of one person is left for the next. */
export class Visit {
  /** Where the server has never asked for a login, the first data does not wait for the identity. */
  private now: Phase = owner.read() === null ? "open" : "unknown";
  /** Principal and grants with which the answers in memory were had. */
  private holder: string | undefined;
  private readonly listeners = new Set<() => void>();

  readonly phase = (): Phase => this.now;

  readonly follow = (listener: () => void): (() => void) => {
    this.listeners.add(listener);
    return () => this.listeners.delete(listener);
  };

  /** Takes what the server says. */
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
      // A session that has ended leaves its owner; a logout in another tab does not.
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
    // Storage is off, and has nothing.
  }
  owner.write(principal);
}

export const visit = new Visit();
