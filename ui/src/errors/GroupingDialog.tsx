import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import { getApplicationPackages, setApplicationPackages } from "../api/errorGroups";
import { Dialog } from "../app/Dialog";
import { useSession } from "../app/session";
import { Button } from "../controls/Button";
import controls from "../controls/controls.module.css";
import { GuardedButton } from "../controls/GuardedButton";
import { SaveError } from "./SaveError";
import { useErrorChange } from "./useErrorGroups";
import css from "./errors.module.css";

/** Edits the tenant's grouping settings. */
export function GroupingDialog({ close }: { readonly close: () => void }) {
  const { http } = useSession();
  const stored = useQuery({
    queryKey: ["application packages", http.tenant],
    queryFn: ({ signal }) => getApplicationPackages(http, signal),
    // The form must not start from an outdated copy.
    gcTime: 0,
  });
  const [edited, edit] = useState<string>();
  const save = useErrorChange(setApplicationPackages);
  const text = edited ?? stored.data?.join("\n") ?? "";
  return (
    <Dialog label="Grouping" close={close} isFirm>
      <form
        className={css.grouping}
        onSubmit={(event) => {
          event.preventDefault();
          const names = text.split(/[\n,]/).filter((name) => name.trim() !== "");
          save.mutate(names, { onSuccess: close });
        }}
      >
        <h2 className="strong">Grouping</h2>
        <p className="text2">
          Exceptions are grouped by their type and their innermost application frames. If library
          frames count as yours, or the reverse, name your own packages, namespaces or directories.
        </p>
        <label htmlFor="application-packages">Application packages, one per line</label>
        <textarea
          id="application-packages"
          className={`${controls.input} mono`}
          rows={6}
          spellCheck={false}
          placeholder={"com.shop\nexample.com/shop"}
          readOnly={!stored.data}
          value={text}
          onChange={({ target }) => edit(target.value)}
        />
        <p className="text2">
          A change regroups all stored exceptions. A group whose frames change starts as open and
          unmerged. To choose the group in your code, set the attribute{" "}
          <code className="mono">error.fingerprint</code>.
        </p>
        {stored.error && (
          <p role="alert" className="errorText">
            Could not load the settings: {stored.error.message}
          </p>
        )}
        <SaveError error={save.error} />
        <footer className={css.notify}>
          <GuardedButton
            needs="write"
            rpc="ErrorService/UpdateErrorGrouping"
            type="submit"
            variant="primary"
            disabled={!stored.data || save.isPending}
          >
            Save
          </GuardedButton>
          <Button variant="ghost" onClick={close}>
            Cancel
          </Button>
        </footer>
      </form>
    </Dialog>
  );
}
