import type { LogsSearch } from "../app/search";
import { Tabs } from "../controls/Tabs";
import css from "./logs.module.css";

const VIEWS = [
  [undefined, "List"],
  ["patterns", "Patterns"],
  ["fields", "Fields"],
] as const;

interface LogToolbarProps {
  readonly view: LogsSearch["view"];
  readonly setView: (view: LogsSearch["view"]) => void;
  readonly children?: React.ReactNode;
}

export function LogToolbar({ view, setView, children }: LogToolbarProps) {
  return (
    <div className={css.toolbar}>
      <Tabs label="View" tabs={VIEWS} chosen={view} choose={setView} />
      <span className="grow" />
      {children}
    </div>
  );
}
