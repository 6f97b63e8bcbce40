import { ErrorMessage } from "../../controls/states";
import form from "../../alerts/ruleDialog.module.css";
import { saveRule, type SavedRule } from "../../api/retention";
import { Dialog } from "../../app/Dialog";
import { useSession } from "../../app/session";
import { Button } from "../../controls/Button";
import { plainText } from "../../controls/plainText";
import { ChangePreview } from "./ChangePreview";
import { usePreview, useRuleChange } from "./useRetention";

interface DeleteDialogProps {
  readonly saved: SavedRule;
  readonly close: () => void;
}

/** Deleting a rule removes the data that only this rule keeps, so it has a preview too. */
export function DeleteDialog({ saved: { name, version, rule, error }, close }: DeleteDialogProps) {
  const { http } = useSession();
  const preview = usePreview([{ name }]);
  const deletion = useRuleChange(async () => {
    await saveRule(http, name, undefined, version);
    close();
  });
  // An invalid rule blocks thinning, so it must be deletable even if its preview fails.
  const isPreviewed = preview.isSuccess || (error !== "" && preview.isError);
  return (
    <Dialog label="Delete retention rule" close={close} isWide>
      <div className={form.form}>
        <h2>Delete {plainText(rule.title || name)}?</h2>
        <ChangePreview preview={preview} />
        <ErrorMessage error={deletion.error} />
        <footer>
          <Button
            variant="primary"
            disabled={!isPreviewed || deletion.isPending}
            onClick={() => deletion.mutate()}
          >
            Delete
          </Button>
          <Button onClick={close}>Cancel</Button>
        </footer>
      </div>
    </Dialog>
  );
}
