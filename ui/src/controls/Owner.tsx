import type { useOwner } from "../app/useOwner";
import { Select } from "./fields";
import { plainText } from "./plainText";

interface OwnerSelectProps {
  readonly label: string;
  /** Team names; empty for no team. */
  readonly owners: readonly string[];
  readonly value: string;
  readonly change: (owner: string) => void;
}

export function OwnerSelect({ label, owners, value, change }: OwnerSelectProps) {
  const options = owners.map((owner) => [owner, owner || "No team"] as const);
  return (
    <Select
      aria-label={label}
      options={owners.includes(value) ? options : [...options, [value, `${value} (no such team)`]]}
      value={value}
      change={change}
    />
  );
}

/** The owner in a form, and its problems. Renders nothing for a user without teams. */
export function OwnerField({ owner }: { readonly owner: ReturnType<typeof useOwner> }) {
  const { team, options, choose, error, otherData } = owner;
  const problem = error ?? (otherData && `This query has data only in team ${otherData}.`);
  return (
    (options.some(Boolean) || problem) && (
      <p className="text3">
        {options.some(Boolean) && (
          <>
            Owner <OwnerSelect label="Owner" owners={options} value={team} change={choose} />
          </>
        )}{" "}
        <span className="warnText">{plainText(problem)}</span>
      </p>
    )
  );
}

/** The owner in a list, and why the document has no effect. */
export function OwnerNote({
  team,
  problem,
}: {
  readonly team?: string;
  readonly problem?: string;
}) {
  return (
    team && (
      <span className={problem ? "warnText" : "text3"} title={problem}>
        {" "}
        team {plainText(team)}
        {problem && " is missing"}
      </span>
    )
  );
}
