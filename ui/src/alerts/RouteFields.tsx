import type { AlertQuietHoursJson } from "../api/generated/heliograph/v1/alert_pb";
import { Button } from "../controls/Button";
import { Select } from "../controls/fields";
import controls from "../controls/controls.module.css";
import { formatRough } from "../time/format";
import { DAY, HOUR, MINUTE, SECOND } from "../time/units";
import { matchersOf } from "./matchers";
import type { RouteDraft } from "./receiverDraft";
import { TextField } from "./TextField";
import css from "./receivers.module.css";

type Lengths = readonly (readonly [name: string, nanos: number | ""])[];

const WAITS: Lengths = [
  ["none", 0],
  ["10 seconds", 10 * SECOND],
  ["30 seconds", 30 * SECOND],
  ["1 minute", MINUTE],
  ["5 minutes", 5 * MINUTE],
];
const INTERVALS: Lengths = [
  ["default", ""],
  ["none", 0],
  ["1 minute", MINUTE],
  ["5 minutes", 5 * MINUTE],
  ["15 minutes", 15 * MINUTE],
];
const REPEATS: Lengths = [
  ["default (4 hours)", 0],
  ["15 minutes", 15 * MINUTE],
  ["1 hour", HOUR],
  ["12 hours", 12 * HOUR],
  ["1 day", DAY],
  ["5 days", 5 * DAY],
];
const DAYS = ["monday", "tuesday", "wednesday", "thursday", "friday", "saturday", "sunday"];

interface RouteFieldsProps {
  readonly route: RouteDraft;
  /** The route's position, starting at 1. */
  readonly number: number;
  /** Whether this server groups and repeats notifications; false for an Alertmanager. */
  readonly isGrouped: boolean;
  /** Undefined removes it. */
  readonly change: (route: RouteDraft | undefined) => void;
}

/** A route's matchers, grouping and timing. */
export function RouteFields({ route, number, isGrouped, change }: RouteFieldsProps) {
  const isWrong = matchersOf(route.matchers) === undefined;
  const addQuietHours = () =>
    change({
      ...route,
      quietHours: [
        ...route.quietHours,
        {
          timeZone: Intl.DateTimeFormat().resolvedOptions().timeZone,
          start: "22:00",
          end: "07:00",
        },
      ],
    });
  return (
    <div className={`${css.receiver} ${css.route}`} role="group" aria-label={`Route ${number}`}>
      <div className={css.fields}>
        <TextField
          label="Label matchers"
          value={route.matchers}
          change={(matchers) => change({ ...route, matchers })}
          example="all alerts, or e.g. team=shop, severity=~critical|error"
          isWide
          isWrong={isWrong}
        />
        {isGrouped && (
          <>
            <TextField
              label="Group by"
              value={route.groupBy}
              change={(groupBy) => change({ ...route, groupBy })}
              example="rule, or e.g. service"
            />
            <LengthField
              label="Group wait"
              lengths={WAITS}
              nanos={route.waitNanos}
              change={(waitNanos) => change({ ...route, waitNanos })}
            />
            <LengthField
              label="Group interval"
              lengths={INTERVALS}
              nanos={route.intervalNanos}
              change={(intervalNanos) => change({ ...route, intervalNanos })}
            />
            <LengthField
              label="Repeat interval"
              lengths={REPEATS}
              nanos={route.repeatNanos}
              change={(repeatNanos) => change({ ...route, repeatNanos })}
            />
          </>
        )}
      </div>
      {isWrong && (
        <p className="errorText" role="alert">
          Invalid matchers: {route.matchers}. Use name=value (or !=, =~, !~), separated by commas.
          Quote values that contain spaces or commas.
        </p>
      )}
      {route.quietHours.map((hours, place) => (
        <QuietHoursFields
          key={place}
          hours={hours}
          number={place + 1}
          change={(changed) =>
            change({
              ...route,
              quietHours: route.quietHours.flatMap((one, at) =>
                at === place ? (changed ?? []) : one,
              ),
            })
          }
        />
      ))}
      <div className={css.fields}>
        <Button variant="ghost" onClick={addQuietHours}>
          Add quiet hours
        </Button>
        <Button variant="ghost" onClick={() => change(undefined)}>
          Remove route
        </Button>
        {route.quietHours.length > 0 && (
          <p className="text3">
            Alerts that are still firing are sent when quiet hours end. 00:00 to 00:00 covers the
            whole day.
          </p>
        )}
      </div>
    </div>
  );
}

function LengthField({
  label,
  lengths,
  nanos,
  change,
}: {
  readonly label: string;
  readonly lengths: Lengths;
  readonly nanos: string;
  readonly change: (nanos: string) => void;
}) {
  const all: Lengths = lengths.some(([, one]) => String(one) === nanos)
    ? lengths
    : [...lengths, [formatRough(Number(nanos)), Number(nanos)]];
  return (
    <label>
      {label}
      <Select
        options={all.map(([name, one]) => [String(one), name])}
        value={nanos}
        change={change}
      />
    </label>
  );
}

function QuietHoursFields({
  hours,
  number,
  change,
}: {
  readonly hours: AlertQuietHoursJson;
  readonly number: number;
  readonly change: (hours: AlertQuietHoursJson | undefined) => void;
}) {
  const days = hours.days?.length ? hours.days.map((day) => day.toLowerCase()) : DAYS;
  const toggle = (day: string) => {
    const next = DAYS.filter((one) => days.includes(one) !== (one === day));
    // An empty list would mean every day.
    change({ ...hours, days: next.length > 0 ? next : days });
  };
  const time = (text = "") => (text === "" || text === "24:00" ? "00:00" : text);
  return (
    <div className={css.fields} role="group" aria-label={`Quiet hours ${number}`}>
      <TextField
        label="Quiet from"
        type="time"
        value={time(hours.start)}
        change={(start) => change({ ...hours, start })}
      />
      <TextField
        label="Until"
        type="time"
        value={time(hours.end)}
        change={(end) => change({ ...hours, end })}
      />
      <TextField
        label="Time zone"
        value={hours.timeZone ?? ""}
        change={(timeZone) => change({ ...hours, timeZone })}
        example="Europe/Berlin"
      />
      <span
        className={controls.segments}
        role="group"
        aria-label="Days on which quiet hours start"
        title="Days on which quiet hours start"
      >
        {DAYS.map((day) => (
          <button
            key={day}
            type="button"
            aria-pressed={days.includes(day)}
            onClick={() => toggle(day)}
          >
            {day[0].toUpperCase() + day.slice(1, 3)}
          </button>
        ))}
      </span>
      <Button variant="ghost" onClick={() => change(undefined)}>
        Remove
      </Button>
    </div>
  );
}
