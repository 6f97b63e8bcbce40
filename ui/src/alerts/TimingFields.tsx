import { Select } from "../controls/fields";
import { formatStep } from "../time/format";
import { SECOND } from "../time/units";
import type { RuleDraft } from "./ruleDraft";

const INTERVALS = [1, 2, 5, 30, 60, 300];
const DELAYS = [0, 1, 2, 5, 10, 30, 60];

interface TimingFieldsProps {
  readonly draft: RuleDraft;
  readonly change: (part: Partial<RuleDraft>) => void;
}

/** The settings that decide how soon a rule sees an event. */
export function TimingFields({ draft, change }: TimingFieldsProps) {
  return (
    <>
      <SecondsField
        label="Evaluate every"
        byDefault="10 s (default)"
        choices={INTERVALS}
        value={draft.intervalSeconds}
        choose={(intervalSeconds) => change({ intervalSeconds })}
      />
      {draft.language !== "promql" && (
        <SecondsField
          label="Wait for late data"
          byDefault="up to 10 s (default)"
          title="A shorter wait notifies sooner, but evaluates data that SDKs have only partly exported. Below 5 s, notifications do not wait for a root cause."
          choices={DELAYS}
          value={draft.delaySeconds}
          choose={(delaySeconds) => change({ delaySeconds })}
        />
      )}
    </>
  );
}

interface SecondsFieldProps {
  readonly label: string;
  readonly byDefault: string;
  readonly title?: string;
  readonly choices: readonly number[];
  readonly value: number | undefined;
  readonly choose: (seconds: number | undefined) => void;
}

function SecondsField({ label, byDefault, title, choices, value, choose }: SecondsFieldProps) {
  const all = [...new Set([...choices, value ?? choices[0]])].sort((a, b) => a - b);
  const options = all.map((one) => [one, one === 0 ? "0 s" : formatStep(one * SECOND)] as const);
  return (
    <label title={title}>
      {label}
      <Select options={[[undefined, byDefault], ...options]} value={value} change={choose} />
    </label>
  );
}
