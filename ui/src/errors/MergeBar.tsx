import { mergeErrorGroups, type ErrorGroup } from "../api/errorGroups";
import { Button } from "../controls/Button";
import { GuardedButton } from "../controls/GuardedButton";
import { typeText } from "./groupParts";
import { SaveError } from "./SaveError";
import { useErrorChange } from "./useErrorGroups";
import css from "./errors.module.css";

interface MergeBarProps {
  /** In the order of selection. Never empty. */
  readonly selected: readonly ErrorGroup[];
  readonly clear: () => void;
}

/** Merges the selected groups into the first of them. */
export function MergeBar({ selected, clear }: MergeBarProps) {
  const merge = useErrorChange(mergeErrorGroups);
  const ids = selected.map((group) => group.id);
  return (
    <div className={`${css.since} ${css.selection}`} role="group" aria-label="Selected groups">
      <b>{selected.length} selected</b>
      <GuardedButton
        needs="write"
        rpc="ErrorService/MergeErrorGroups"
        variant="primary"
        disabled={selected.length < 2 || merge.isPending}
        onClick={() => merge.mutate(ids, { onSuccess: clear })}
      >
        Merge
      </GuardedButton>
      <Button variant="ghost" onClick={clear}>
        Clear
      </Button>
      <span className="cut text2">
        {selected.length < 2
          ? "Select another group with the same fault"
          : `The merged group keeps the title ${typeText(selected[0])}`}
      </span>
      <SaveError error={merge.error} />
    </div>
  );
}
