import { useNavigate } from "@tanstack/react-router";
import { useState, type FormEvent } from "react";
import { useSession } from "../app/session";
import { useZone } from "../app/useZone";
import { Button } from "../controls/Button";
import { Input } from "../controls/fields";
import { formatIso } from "../time/format";
import { DEFAULT_RANGE, rangeLabel, resolveTime, wallText, type RangeText } from "../time/range";
import { resolveTyped } from "../time/typed";
import { wallClock } from "../time/zone";
import { Calendar } from "./Calendar";
import { ZoneSelect } from "./ZoneSelect";
import shell from "../app/shell.module.css";
import css from "./range.module.css";

const PRESETS = ["5m", "15m", "1h", "6h", "24h", "7d", "30d", "90d"].map((length) => ({
  from: `now-${length}`,
  to: "now",
}));

/** The range picker's content: presets, a calendar with two typed times, and the time zone. */
export function RangePanel({ close }: { readonly close: () => void }) {
  const { rangeText } = useSession();
  const navigate = useNavigate();
  const zone = useZone();
  const choose = ({ from, to }: RangeText) => {
    close();
    void navigate({
      to: ".",
      search: (before: object) => ({
        ...before,
        from: from === DEFAULT_RANGE.from ? undefined : from,
        to: to === DEFAULT_RANGE.to ? undefined : to,
      }),
    });
  };
  return (
    <div className={css.panel}>
      <div className={shell.presets}>
        {PRESETS.map((preset) => (
          <button
            key={preset.from}
            type="button"
            aria-pressed={rangeText.from === preset.from && rangeText.to === "now"}
            onClick={() => choose(preset)}
          >
            {rangeLabel(preset)}
          </button>
        ))}
      </div>
      <RangeForm key={zone} range={rangeText} choose={choose} />
      <ZoneSelect />
    </div>
  );
}

interface RangeFormProps {
  readonly range: RangeText;
  readonly choose: (range: RangeText) => void;
}

function RangeForm({ range, choose }: RangeFormProps) {
  const { nowMillis } = useSession();
  const shown = { from: wallText(range.from), to: wallText(range.to) };
  const [fields, setFields] = useState(shown);
  const [error, setError] = useState("");
  // An unedited time keeps its instant, also in the hour that daylight saving repeats.
  const [start, end] = (["from", "to"] as const).map((name) =>
    fields[name] === shown[name]
      ? resolveTime(range[name], nowMillis)
      : resolveTyped(fields[name], nowMillis),
  );
  const submit = (event: FormEvent) => {
    event.preventDefault();
    if (start === undefined || end === undefined) {
      setError(
        `${start === undefined ? fields.from : fields.to} is not a time (expected: now-15m or 2026-11-24 09:30:00)`,
      );
    } else if (start >= end) {
      setError("The range ends before it starts.");
    } else {
      // Relative times stay relative. Absolute times are UTC in the URL.
      choose({
        from: fields.from.includes("now") ? fields.from.trim() : formatIso(start),
        to: fields.to.includes("now") ? fields.to.trim() : formatIso(end),
      });
    }
  };
  const field = (name: keyof RangeText, label: string) => (
    <label>
      {label}
      <Input value={fields[name]} change={(value) => setFields({ ...fields, [name]: value })} />
    </label>
  );
  const today = dateOf(nowMillis);
  return (
    <form onSubmit={submit}>
      <Calendar
        today={today}
        first={start === undefined ? today : dateOf(Number(start / 1_000_000n))}
        last={end === undefined ? today : dateOf(Number((end - 1n) / 1_000_000n))}
        select={(first, last) => setFields({ from: `${first} 00:00`, to: `${last} 24:00` })}
      />
      {field("from", "From")}
      {field("to", "To")}
      {error === "" ? (
        <p>Click the first and last day, or type now-6h or 2026-11-24 09:30</p>
      ) : (
        <p role="alert">{error}</p>
      )}
      <Button variant="primary" type="submit">
        Apply
      </Button>
    </form>
  );
}

function dateOf(unixMillis: number): string {
  return wallClock(unixMillis).slice(0, 10);
}
