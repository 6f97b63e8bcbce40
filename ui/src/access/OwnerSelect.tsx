import { Select } from "../controls/fields";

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
