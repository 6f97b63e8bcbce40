const OWNERS_NAMED = 6;

/** Collects the features that an import skips, by panel and variable. */
export class SkippedFeatures {
  private readonly missing = new Map<string, Set<string>>();
  private readonly details = new Map<string, Set<string>>();

  /** Records a skipped panel, query or variable. */
  whole(owner: string, what: string): void {
    this.missing.set(what, (this.missing.get(what) ?? new Set<string>()).add(owner));
  }

  /** Records a partially imported item. */
  detail(owner: string, what: string): void {
    this.details.set(what, (this.details.get(what) ?? new Set<string>()).add(owner));
  }

  /** A line for each kind, such as `Places, Routes: panels of type geomap`; details last, and with their first owners only. */
  lines(): string[] {
    const line = (what: string, owners: readonly string[], most: number) =>
      `${owners.slice(0, most).join(", ")}${owners.length > most ? ` and ${owners.length - most} more` : ""}: ${what}`;
    return [
      ...[...this.missing].map(([what, owners]) => line(what, [...owners], Infinity)),
      ...[...this.details].map(([what, owners]) => line(what, [...owners], OWNERS_NAMED)),
    ];
  }
}
