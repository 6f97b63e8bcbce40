import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import { previewSilence, saveAlertDocument } from "../api/alerting";
import { useIdentity } from "../api/identity";
import { isScoped } from "../api/scope";
import { Dialog } from "../app/Dialog";
import { BACKGROUND } from "../app/queries";
import { useSession } from "../app/session";
import { useOwner } from "../app/useOwner";
import { Button } from "../controls/Button";
import { Input, Segments } from "../controls/fields";
import { OwnerField } from "../controls/Owner";
import { plainText } from "../controls/plainText";
import { ErrorMessage } from "../controls/states";
import { useSettled } from "../controls/useSettled";
import { formatCount, formatMinute } from "../time/format";
import { labelsText } from "./board";
import { matchersOf, matchersText } from "./matchers";
import { silencePeriod } from "./silencePeriod";
import { useChange } from "./useAlertDocuments";
import form from "./ruleDialog.module.css";
import css from "./silence.module.css";

/** The alerts that a user wants to silence. */
export interface SilenceSubject {
  /** The default comment. */
  readonly title: string;
  readonly labels: Readonly<Record<string, string>>;
  /** The team of a rule or an SLO, if the labels do not name it. */
  readonly team?: string | undefined;
  /** The alerts that the silence does not cover. */
  readonly warning?: string | undefined;
}

const LENGTHS = ["1h", "4h", "1d", "1w"];
const TITLE_LENGTH_MAX = 200;

/** Creates a silence, with a preview of what it matches. */
export default function SilenceDialog({
  title,
  labels,
  team = labels.heliograph_team,
  warning,
  close,
}: SilenceSubject & { readonly close: () => void }) {
  const { http } = useSession();
  const [text, setText] = useState(() =>
    matchersText(
      Object.entries({ alertname: "", ...labels })
        .filter(([, value]) => value !== "")
        .map(([name, value]) => ({ name, value })),
    ),
  );
  const [from, setFrom] = useState("now");
  const [to, setTo] = useState(LENGTHS[0]);
  const [comment, setComment] = useState("");
  const [openedMillis] = useState(Date.now);
  const matchers = matchersOf(text);
  // An editor of the whole tenant silences for all receivers, and not only for those of the team.
  const ownTeam = (isScoped(useIdentity(), "write", http.tenant) && team) || undefined;
  const service = matchers?.find(
    (one) => one.name === "service" && one.comparison === "COMPARISON_EQUAL",
  )?.value;
  const owner = useOwner("write", { services: ownTeam ? [] : [service ?? ""], stored: ownTeam });
  const period = silencePeriod(from, to, openedMillis);
  const save = useChange<void>(async () => {
    // The form may have been open for a while.
    const current = silencePeriod(from, to, Date.now());
    if (typeof current === "string") {
      throw new Error(current);
    }
    await saveAlertDocument(http, "alert-silence", {
      ...owner.member,
      title: [...(comment.trim() || title || text.trim())].slice(0, TITLE_LENGTH_MAX).join(""),
      matchers,
      startUnixNano: String(current.start),
      endUnixNano: String(current.end),
    });
    close();
  });
  const isWhole = Boolean(matchers?.length) && typeof period !== "string" && !owner.error;
  return (
    <Dialog label="Create a silence" close={close} isWide>
      <form
        className={`${form.form} ${css.dialog}`}
        onSubmit={(event) => {
          event.preventDefault();
          save.mutate();
        }}
      >
        <h2>Create a silence</h2>
        <label>
          Labels
          <Input
            className="mono"
            value={text}
            change={setText}
            placeholder="service=ledger, severity=~warning|info"
            aria-invalid={!matchers}
            spellCheck={false}
          />
        </label>
        <div className={css.period}>
          <label>
            Start
            <Input value={from} change={setFrom} placeholder="now, 22:00 or 2027-03-06 22:00" />
          </label>
          <label>
            Duration or end
            <Input value={to} change={setTo} placeholder="90m, 1d 12h or 06:00" />
          </label>
          <Segments label="Common durations" options={LENGTHS} value={to} change={setTo} />
        </div>
        <p className={typeof period === "string" ? "errorText" : "text2"} role="status">
          {typeof period === "string"
            ? period
            : `No notifications from ${formatMinute(period.start)} to ${formatMinute(period.end)}.`}
        </p>
        <label>
          Comment
          <Input
            value={comment}
            change={setComment}
            placeholder={plainText(title)}
            maxLength={TITLE_LENGTH_MAX}
          />
        </label>
        <OwnerField owner={owner} />
        <Matches text={text} team={owner.team} />
        {warning && <p className="warnText">{warning}</p>}
        <ErrorMessage error={save.error} />
        <footer>
          <Button type="submit" variant="primary" disabled={!isWhole || save.isPending}>
            Create silence
          </Button>
          <Button onClick={close}>Cancel</Button>
        </footer>
      </form>
    </Dialog>
  );
}

function Matches({ text, team }: { readonly text: string; readonly team: string }) {
  const { http } = useSession();
  const settled = useSettled(text);
  const matchers = matchersOf(settled);
  const preview = useQuery({
    queryKey: ["silence preview", http.tenant, settled, team],
    queryFn: ({ signal }) => previewSilence(http, { matchers, team }, signal),
    enabled: Boolean(matchers?.length),
    meta: BACKGROUND,
    gcTime: 0,
    retry: false,
  });
  // The matches of earlier labels must not look like those of the typed ones.
  const { data, error } = settled === text ? preview : { data: undefined, error: null };
  const problem = matchers
    ? error?.message
    : settled === text && "Invalid labels (expected: name=value, name!=value or name=~regex)";
  return (
    <section className={css.matches} aria-label="Matches" tabIndex={0}>
      <p
        role="status"
        className={problem ? "errorText" : data?.total === 0 ? "warnText" : "medium"}
      >
        {problem ||
          (text.trim() === ""
            ? "Enter at least one label."
            : !data
              ? "Matching…"
              : data.total === 0
                ? "Matches nothing now. It applies to later alerts with these labels."
                : `Matches ${formatCount(data.firingCount)} firing` +
                  (data.total > data.firingCount
                    ? `, and ${formatCount(data.total - data.firingCount)} not firing`
                    : ""))}
      </p>
      <ul>
        {data?.matches.map(({ labels, firing, title, unmatchedServiceCount: others }, index) => (
          <li key={index}>
            <span className={firing ? "errorText" : "text3"}>
              {firing ? "firing" : "not firing"}
            </span>
            <span>
              <b className="medium">{plainText(title || labels.alertname)}</b>{" "}
              <span className="mono text2">{plainText(labelsText(labels))}</span>
              {others > 0 && (
                <span className="warnText">
                  {" "}
                  Still notifies about {others} other {others === 1 ? "service" : "services"}.
                </span>
              )}
            </span>
          </li>
        ))}
      </ul>
      {data && data.total > data.matches.length && (
        <p className="text3">and {formatCount(data.total - data.matches.length)} more</p>
      )}
    </section>
  );
}
