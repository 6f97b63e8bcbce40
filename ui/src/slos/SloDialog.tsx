import { useRef, useState } from "react";
import { saveAlertDocument } from "../api/alerting";
import type { DocumentVersion } from "../api/documents";
import { listServiceGroups } from "../api/serviceGroups";
import { previewSlo, type SloJson } from "../api/slos";
import { badLabel, namedServices } from "../alerts/ruleDraft";
import { useOwner } from "../app/useOwner";
import { Input, Segments, Select } from "../controls/fields";
import { OwnerField } from "../controls/Owner";
import { ErrorMessage } from "../controls/states";
import form from "../alerts/ruleDialog.module.css";
import { useChange } from "../alerts/useAlertDocuments";
import type { UnsavedReceiver } from "../alerts/ReceiverForm";
import { ReceiverSummary } from "../alerts/ReceiverSummary";
import { Dialog } from "../app/Dialog";
import { useSession } from "../app/session";
import { Button } from "../controls/Button";
import { plainText } from "../controls/plainText";
import { useSettled } from "../controls/useSettled";
import { IntervalFields, RatioFields, RequestFields } from "./IndicatorFields";
import {
  defaultTitle,
  draftOf,
  INDICATORS,
  missingOf,
  sloOf,
  withNamespace,
  windowOf,
  type SloDraft,
} from "./sloDraft";
import { SloPreview } from "./SloPreview";
import { windowText } from "./sloText";
import { useRequestChoices } from "./useRequestChoices";

const WINDOWS = ["1d", "7d", "28d", "30d", "90d", "calendar 1w", "calendar 1M", "calendar 1Q"];

interface SloDialogProps {
  /** The saved SLO, or the presets of a new one. */
  readonly initial: SloJson;
  /** The document being edited; undefined for a new SLO. */
  readonly version?: DocumentVersion;
  readonly saved: (name: string) => void;
  readonly close: () => void;
}

/** Creates or edits an SLO, with a preview on past data. */
export default function SloDialog({ initial, version, saved, close }: SloDialogProps) {
  const { http } = useSession();
  // A refetched document must not become the base of changes that were made to an older one.
  const [base] = useState({ slo: initial, version, draft: draftOf(initial) });
  const [draft, setDraft] = useState(base.draft);
  const change = (part: Partial<SloDraft>) => setDraft((before) => ({ ...before, ...part }));
  const choices = useRequestChoices(draft.service, draft.operation);
  const keepsKind =
    base.version &&
    draft.service === base.draft.service &&
    draft.operation === base.draft.operation;
  const unowned = sloOf(
    draft,
    base.slo,
    keepsKind ? (base.slo.requests?.spanKind ?? "") : choices.spanKind,
  );
  const missing = missingOf(draft, choices.needsOperation && !keepsKind);
  const query = useSettled(
    missing ? "" : JSON.stringify({ ...unowned, title: "Preview", labels: {} }),
  );
  const owner = useOwner("write", {
    services: unowned.requests
      ? [draft.service]
      : namedServices(unowned.ratio ? draft.total : `${draft.from} ${draft.to}`),
    stored: version?.team,
    key: query,
    hasData: async (team, signal) =>
      (await previewSlo(http, { ...(JSON.parse(query) as SloJson), team }, signal)).status.state !==
      "no data",
  });
  const slo = { ...unowned, ...owner.member };
  const wrongLabel = draft.labels === base.draft.labels ? undefined : badLabel(draft.labels);
  const receiver = useRef<UnsavedReceiver>(null);
  const save = useChange(async () => {
    await receiver.current?.save();
    const isChosen = slo.requests && (!base.version || draft.service !== base.draft.service);
    const json = isChosen
      ? withNamespace(slo, base.slo, (await listServiceGroups(http)).namespaces)
      : slo;
    saved((await saveAlertDocument(http, "slo", json, base.version)).key.name);
  });
  const heading = version ? "Edit SLO" : "Create an SLO";
  const input = (field: "target" | "timeZone" | "environment" | "title" | "labels", hint = "") => (
    <Input value={draft[field]} change={(value) => change({ [field]: value })} placeholder={hint} />
  );
  return (
    <Dialog label={heading} close={close} isWide>
      <form
        className={form.form}
        onSubmit={(event) => {
          event.preventDefault();
          save.mutate(undefined);
        }}
      >
        <header>
          <h2>{heading}</h2>
          <Segments
            label="Indicator"
            options={INDICATORS}
            value={draft.indicator}
            change={(indicator) => change({ indicator })}
          />
        </header>
        {draft.indicator === "PromQL" ? (
          <RatioFields draft={draft} change={change} />
        ) : draft.indicator === "Interval" ? (
          <IntervalFields draft={draft} change={change} />
        ) : (
          <RequestFields draft={draft} change={change} choices={choices} />
        )}
        <div className={form.fields}>
          <label>Target in %{input("target")}</label>
          <label>
            Window
            <Select
              options={[...new Set([...WINDOWS, base.draft.window])].map((one) => [
                one,
                windowText(windowOf(one)),
              ])}
              value={draft.window}
              change={(window) => change({ window })}
            />
          </label>
          <label>Environment{input("environment", "all")}</label>
          {windowOf(draft.window).calendar && (
            <label>Time zone{input("timeZone", "the tenant's, or e.g. Europe/London")}</label>
          )}
        </div>
        <OwnerField owner={owner} />
        <SloPreview slo={slo} missing={missing ?? (owner.error && "No preview.")} />
        <div className={form.fields}>
          <label>Name{input("title", plainText(defaultTitle(draft)))}</label>
          <label>
            Burn rate alerts
            <Select
              options={[
                [true, "on"],
                [false, "paused"],
              ]}
              value={draft.hasAlerts}
              change={(hasAlerts) => change({ hasAlerts })}
            />
          </label>
          <label>Alert labels{input("labels", "team=orders")}</label>
        </div>
        {wrongLabel !== undefined && (
          <p role="alert" className="errorText">
            Invalid label: {wrongLabel} (expected: name=value)
          </p>
        )}
        {draft.hasAlerts && <ReceiverSummary team={owner.team} unsaved={receiver} />}
        <ErrorMessage error={save.error} />
        <footer>
          <Button
            type="submit"
            variant="primary"
            disabled={
              (missing ?? wrongLabel ?? owner.error) !== undefined ||
              owner.isLoading ||
              save.isPending
            }
          >
            Save
          </Button>
          <Button onClick={close}>Cancel</Button>
        </footer>
      </form>
    </Dialog>
  );
}
