import { Link, useNavigate } from "@tanstack/react-router";
import { GitCompareArrows } from "lucide-react";
import { useState, type FormEvent } from "react";
import { identify } from "../app/pasted";
import { keepShared, type SharedSearch } from "../app/search";
import { Button } from "../controls/Button";
import { Input } from "../controls/fields";
import { Popover } from "../controls/Popover";
import { plainText } from "../controls/plainText";
import { formatDuration } from "../time/format";
import { recentTraces } from "./recentTraces";
import { useSource } from "./source";
import css from "./menus.module.css";

interface CompareMenuProps {
  readonly traceId: string;
  readonly search: SharedSearch;
}

/** Chooses what to compare the trace with: typical traces, a recently viewed trace, or any ID. */
export function CompareMenu({ traceId, search }: CompareMenuProps) {
  const { http } = useSource();
  const shared = keepShared(search);
  return (
    <Popover
      label="Compare with"
      className={css.menu}
      align="end"
      renderTrigger={(button) => (
        <Button {...button} variant="ghost" title="Compare with another trace">
          <GitCompareArrows size={14} aria-hidden="true" />
          <span className={css.label}>Compare</span>
        </Button>
      )}
    >
      {http && (
        <Link to="/compare/$traceId" params={{ traceId }} search={shared} className={css.item}>
          <b>Typical traces</b>
          <span>the last 100 with the same root operation, within one hour</span>
        </Link>
      )}
      {recentTraces(traceId).map((one) => (
        <Link
          key={one.traceId}
          to="/compare/$traceId"
          params={{ traceId }}
          search={{ ...shared, with: one.traceId }}
          className={css.item}
        >
          <b className="cut">{plainText(one.label)}</b>
          <span>
            <span className="mono">{one.traceId.slice(0, 8)}</span> {formatDuration(one.duration)}
          </span>
        </Link>
      ))}
      <OtherTrace traceId={traceId} shared={shared} />
    </Popover>
  );
}

function OtherTrace({
  traceId,
  shared,
}: {
  readonly traceId: string;
  readonly shared: SharedSearch;
}) {
  const navigate = useNavigate();
  const [text, setText] = useState("");
  const [refused, setRefused] = useState(false);
  const submit = (event: FormEvent) => {
    event.preventDefault();
    const other = identify(text);
    if (other) {
      void navigate({
        to: "/compare/$traceId",
        params: { traceId },
        search: { ...shared, with: other.kind === "trace" ? other.traceId : other.spanId },
      });
    } else {
      setRefused(true);
    }
  };
  return (
    <form onSubmit={submit} className={css.form}>
      <label>
        Another trace
        <Input
          value={text}
          change={(value) => {
            setText(value);
            setRefused(false);
          }}
          placeholder="Trace ID or traceparent"
          spellCheck={false}
        />
      </label>
      {refused && <p role="alert">Enter a trace ID: 32 hexadecimal digits, or the last 16.</p>}
      <Button type="submit">Compare</Button>
    </form>
  );
}
