import { useMutation } from "@tanstack/react-query";
import { importSlos, type SloImport } from "../api/slos";
import { useOwner } from "../app/useOwner";
import { OwnerField } from "../controls/Owner";
import { ErrorMessage } from "../controls/states";
import form from "../alerts/ruleDialog.module.css";
import { useChange } from "../alerts/useAlertDocuments";
import { Dialog } from "../app/Dialog";
import { useSession } from "../app/session";
import { Button } from "../controls/Button";
import { plainText } from "../controls/plainText";
import { percentText, windowText } from "./sloText";
import css from "./slos.module.css";

/** Imports OpenSLO files, after showing the result of a dry run. */
export default function ImportDialog({ close }: { readonly close: () => void }) {
  const { http } = useSession();
  const owner = useOwner("write", {});
  const check = useMutation({
    mutationFn: (files: readonly File[]) => importSlos(http, files, true, owner.team),
  });
  const save = useChange(async () => {
    await importSlos(http, check.variables ?? [], false, owner.team);
    close();
  });
  const error = check.error ?? save.error;
  return (
    <Dialog label="Import OpenSLO files" close={close} isWide>
      <div className={form.form}>
        <h2>Import OpenSLO files</h2>
        <OwnerField owner={owner} />
        <label>
          YAML or JSON files with PromQL queries. Include the files that they refer to.
          <input
            type="file"
            multiple
            disabled={owner.error !== undefined}
            onChange={({ target: { files } }) =>
              files?.length ? check.mutate([...files]) : check.reset()
            }
          />
        </label>
        {check.data && <DryRun result={check.data} />}
        <ErrorMessage error={error} />
        <footer>
          <Button
            variant="primary"
            disabled={!check.data || save.isPending}
            onClick={() => save.mutate(undefined)}
          >
            Import
          </Button>
          <Button onClick={close}>Cancel</Button>
        </footer>
      </div>
    </Dialog>
  );
}

function DryRun({ result: { slos, errors, notices } }: { readonly result: SloImport }) {
  return (
    <div role="status" className={css.dryRun} tabIndex={0}>
      {slos.map(({ name, slo, change }) => (
        <p key={name}>
          <b className="medium">{plainText(slo.title ?? name)}</b>:{" "}
          {percentText(Number(slo.targetPercent))}, {plainText(windowText(slo.window))} ({change})
        </p>
      ))}
      {errors.map((one) => (
        <p key={one} className="errorText">
          Not imported: {plainText(one)}
        </p>
      ))}
      {notices.map((one) => (
        <p key={one} className="warnText">
          {plainText(one)}
        </p>
      ))}
    </div>
  );
}
