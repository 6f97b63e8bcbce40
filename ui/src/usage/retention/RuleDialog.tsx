import { useState } from "react";
import { Segments } from "../../controls/fields";
import { ErrorMessage } from "../../controls/states";
import form from "../../alerts/ruleDialog.module.css";
import { TextField } from "../../alerts/TextField";
import { freeName } from "../../api/documents";
import {
  saveRule,
  type Retention,
  type RetentionRuleJson,
  type RuleChange,
  type SavedRule,
} from "../../api/retention";
import { SIGNALS } from "../../api/usage";
import { Dialog } from "../../app/Dialog";
import { usePermissionError } from "../../app/rights";
import { useSession } from "../../app/session";
import { Button } from "../../controls/Button";
import { useSettled } from "../../controls/useSettled";
import editor from "../../dashboards/edit/edit.module.css";
import { useEditorLanguage } from "../../dashboards/edit/useEditorLanguage";
import { QueryEditor } from "../../editor/QueryEditor";
import { ChangePreview } from "./ChangePreview";
import { boundsText, draftOf, draftProblem, ruleOf, type RuleDraft } from "./ruleDraft";
import { signalText } from "./signalText";
import { usePreview, useRuleChange } from "./useRetention";

const FILTERS = {
  traces: {
    language: "traceql",
    example: "{ status = error }",
    help: "A TraceQL query. The rule applies to every trace with a match, with all its spans.",
  },
  logs: {
    language: "logql",
    example: '{service_name="ledger"} |= "heartbeat"',
    help: "A LogQL stream selector, with optional label and line filters.",
  },
  metrics: {
    language: "promql",
    example: '{__name__="http_requests_total"}',
    help: "A PromQL series selector.",
  },
} as const;

interface RuleDialogProps {
  readonly retention: Retention;
  readonly initial: RetentionRuleJson;
  /** The rule being edited; undefined for a new rule. */
  readonly edited?: SavedRule;
  readonly saved: () => void;
  readonly close: () => void;
}

/** Creates or edits a retention rule. It can be saved only while its own preview is shown. */
export default function RuleDialog({ retention, initial, edited, saved, close }: RuleDialogProps) {
  const { http } = useSession();
  const [draft, setDraft] = useState(() => draftOf(initial));
  const change = (part: Partial<RuleDraft>) => setDraft((before) => ({ ...before, ...part }));
  const { language, example, help } = FILTERS[draft.signal];
  const editorLanguage = useEditorLanguage(language);
  const bounds = retention.signals.find((one) => one.signal === draft.signal)!;
  const problem = draftProblem(draft, bounds);
  const typed = problem ? "" : JSON.stringify(ruleOf({ ...draft, title: "" }));
  const settled = useSettled(typed);
  const previewed: RuleChange[] | undefined =
    settled === "" ? undefined : [{ name: edited?.name ?? "", rule: JSON.parse(settled) }];
  const preview = usePreview(previewed);
  const isCurrent = typed !== "" && typed === settled;
  const permissionError = usePermissionError("administer", "");
  const canSave = isCurrent && preview.isSuccess && permissionError === undefined;
  const save = useRuleChange(async () => {
    const isTaken = (name: string) => retention.rules.some((one) => one.name === name);
    const name = edited?.name ?? freeName(draft.title.trim() || draft.signal, isTaken);
    await saveRule(http, name, ruleOf(draft), edited?.version ?? 0);
    saved();
  });
  const heading = edited ? "Edit retention rule" : "New retention rule";
  return (
    <Dialog label={heading} close={close} isWide isFirm>
      <form className={form.form} onSubmit={(event) => event.preventDefault()}>
        <header>
          <h2>{heading}</h2>
          <Segments
            label="Signal"
            options={SIGNALS.map((signal) => [signal, signalText(signal).name])}
            value={draft.signal}
            change={(signal) => signal !== draft.signal && change({ signal, filter: "" })}
          />
        </header>
        <div className={editor.box}>
          <QueryEditor
            key={language}
            text={draft.filter}
            language={editorLanguage}
            label="Filter"
            placeholder={`All ${draft.signal}, or a filter such as ${example}`}
            change={(filter) => change({ filter })}
          />
        </div>
        <p className="text3">{help}</p>
        <div className={form.fields}>
          <TextField
            label={`Period, ${boundsText(bounds)}`}
            value={draft.period}
            change={(period) => change({ period })}
            example="90d"
          />
          <TextField
            label="Sample of the matches, in %"
            value={draft.samplePercent}
            change={(samplePercent) => change({ samplePercent })}
          />
          <TextField label="Title" value={draft.title} change={(title) => change({ title })} />
        </div>
        <ChangePreview
          preview={preview}
          placeholder={problem ?? (isCurrent ? undefined : "Estimating the effect")}
        />
        <ErrorMessage error={save.error} />
        <footer>
          <Button
            variant="primary"
            disabled={!canSave || save.isPending}
            onClick={() => save.mutate()}
          >
            Save
          </Button>
          <Button onClick={close}>Cancel</Button>
          {permissionError && <span className="text2">{permissionError}</span>}
        </footer>
      </form>
    </Dialog>
  );
}
