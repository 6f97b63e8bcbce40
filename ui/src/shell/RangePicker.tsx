import { useLocation, useNavigate } from "@tanstack/react-router";
import { ChevronDown, Clock } from "lucide-react";
import { useEffect, useState, type FormEvent } from "react";
import { Button } from "../controls/Button";
import controls from "../controls/controls.module.css";
import { Popover } from "../controls/Popover";
import { formatClock, formatIso } from "../time/format";
import {
  DEFAULT_RANGE,
  isRelative,
  PRESETS,
  rangeLabel,
  resolveTyped,
  wallText,
  type RangeText,
} from "../time/range";
import { unixNanosOfMillis, type UnixNanos } from "../time/units";
import { chooseZone } from "../time/zone";
import { useSession } from "../app/session";
import { useZone } from "../app/useZone";
import { showsRange } from "./shareLink";
import css from "../app/shell.module.css";

const OUTDATED_MILLIS = 60_000;

interface RangePickerProps {
  readonly open: boolean;
  readonly setOpen: (open: boolean) => void;
}

/** The time range of the page, as a preset or as any two times. */
export function RangePicker({ open, setOpen }: RangePickerProps) {
  const { rangeText } = useSession();
  const navigate = useNavigate();
  const zone = useZone();
  const choose = (range: RangeText) => {
    setOpen(false);
    void navigate({
      to: ".",
      search: (before: object) => ({ ...before, ...withoutDefaults(range) }),
    });
  };
  return (
    <Popover
      label="Time range"
      className={css.popover}
      align="end"
      open={open}
      setOpen={setOpen}
      renderTrigger={(button) => (
        <button {...button} title="Time range (.)">
          <Clock size={14} aria-hidden="true" />
          <b className="medium">{rangeLabel(rangeText)}</b>
          {isRelative(rangeText) && <AsOf />}
          <span className="text3">{zone === "UTC" ? "UTC" : "local"}</span>
          <ChevronDown size={14} aria-hidden="true" />
        </button>
      )}
    >
      <div className={css.presets}>
        {PRESETS.map((preset) => (
          <button
            key={preset.from}
            type="button"
            aria-pressed={rangeText.from === preset.from && rangeText.to === "now"}
            onClick={() => choose({ from: preset.from, to: "now" })}
          >
            {preset.label}
          </button>
        ))}
      </div>
      <RangeForm key={zone} range={rangeText} choose={choose} />
      <div className={css.zone}>
        <span className="text3">Times in</span>
        <div className={controls.segments} role="group" aria-label="Time zone">
          <button type="button" aria-pressed={zone === "UTC"} onClick={() => chooseZone("UTC")}>
            UTC
          </button>
          <button type="button" aria-pressed={zone === "local"} onClick={() => chooseZone("local")}>
            Local{localName()}
          </button>
        </div>
      </div>
    </Popover>
  );
}

/** The time of the last refresh, once a relative range no longer ends at the present. */
function AsOf() {
  const { nowMillis } = useSession();
  const isShown = useLocation({ select: ({ pathname }) => showsRange(pathname) });
  const [outdatedMillis, setOutdated] = useState<number>();
  useEffect(() => {
    const timer = setTimeout(
      () => setOutdated(nowMillis),
      nowMillis + OUTDATED_MILLIS - Date.now(),
    );
    return () => clearTimeout(timer);
  }, [nowMillis]);
  return isShown && outdatedMillis === nowMillis ? (
    <span className={`warnText ${css.optional}`}>
      as of {formatClock(unixNanosOfMillis(nowMillis))}
    </span>
  ) : null;
}

function RangeForm({
  range,
  choose,
}: {
  readonly range: RangeText;
  readonly choose: (range: RangeText) => void;
}) {
  const [from, setFrom] = useState(() => wallText(range.from));
  const [to, setTo] = useState(() => wallText(range.to));
  const [error, setError] = useState("");
  const submit = (event: FormEvent) => {
    event.preventDefault();
    const start = resolveTyped(from, Date.now());
    const end = resolveTyped(to, Date.now());
    if (start === undefined || end === undefined) {
      setError(
        `${start === undefined ? from : to} is not a time (expected: now-15m or 2026-11-24 09:30:00)`,
      );
    } else if (start >= end) {
      setError("The range ends before it starts.");
    } else {
      choose({ from: inUrl(from, start), to: inUrl(to, end) });
    }
  };
  return (
    <form onSubmit={submit}>
      <label>
        From
        <input
          className={controls.input}
          value={from}
          onChange={(event) => setFrom(event.target.value)}
        />
      </label>
      <label>
        To
        <input
          className={controls.input}
          value={to}
          onChange={(event) => setTo(event.target.value)}
        />
      </label>
      {error === "" ? (
        <p>now-15m, now-6h, or a time such as 2026-11-24 09:30:00</p>
      ) : (
        <p role="alert">{error}</p>
      )}
      <Button variant="primary" type="submit">
        Apply
      </Button>
    </form>
  );
}

/**
 * Relative times stay relative. Absolute times are UTC in the URL, whichever zone they were typed
 * in.
 */
function inUrl(text: string, time: UnixNanos): string {
  return text.includes("now") ? text.trim() : formatIso(time);
}

/** The name of the browser's zone, such as `, Europe/Berlin`. */
function localName(): string {
  const name = Intl.DateTimeFormat().resolvedOptions().timeZone;
  return name ? `, ${name}` : "";
}

function withoutDefaults({ from, to }: RangeText): Partial<RangeText> {
  return {
    from: from === DEFAULT_RANGE.from ? undefined : from,
    to: to === DEFAULT_RANGE.to ? undefined : to,
  };
}
