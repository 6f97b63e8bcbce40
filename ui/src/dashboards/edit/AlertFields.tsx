import { Input } from "../../controls/fields";
import { defined, type AlertChoice } from "../model";
import css from "./edit.module.css";

/** Which alerts a list shows. */
export function AlertFields({
  choice,
  change,
}: {
  readonly choice: AlertChoice;
  readonly change: (choice: AlertChoice, what?: string) => void;
}) {
  const set = (part: AlertChoice, what?: string) => change(defined({ ...choice, ...part }), what);
  return (
    <>
      <label>
        <span>Rule name contains</span>
        <Input
          value={choice.name ?? ""}
          placeholder="all"
          change={(value) => set({ name: value || undefined }, "alert name")}
        />
      </label>
      <label>
        <span>Alert labels</span>
        <Input
          className="mono"
          value={choice.labels ?? ""}
          placeholder='severity="page", job=~"$job"'
          change={(value) => set({ labels: value || undefined }, "alert labels")}
        />
      </label>
      <label className={css.check}>
        <input
          type="checkbox"
          checked={choice.quiet ?? false}
          onChange={(event) => set({ quiet: event.target.checked || undefined })}
        />{" "}
        Include inactive rules
      </label>
    </>
  );
}
