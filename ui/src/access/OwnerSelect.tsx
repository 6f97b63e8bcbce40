import controls from "../controls/controls.module.css";

interface OwnerSelectProps {
  readonly label: string;
  /** Team names; empty for no team. */
  readonly owners: readonly string[];
  readonly value: string;
  readonly change: (owner: string) => void;
}

export function OwnerSelect({ label, owners, value, change }: OwnerSelectProps) {
  return (
    <select
      className={controls.input}
      aria-label={label}
      value={value}
      onChange={(event) => change(event.target.value)}
    >
      {owners.map((owner) => (
        <option key={owner} value={owner}>
          {owner || "No team"}
        </option>
      ))}
      {!owners.includes(value) && <option value={value}>{value} (no such team)</option>}
    </select>
  );
}
