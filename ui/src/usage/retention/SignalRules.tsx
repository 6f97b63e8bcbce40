import { undoRuleChange, type SavedRule, type SignalRetention } from "../../api/retention";
import { useSession } from "../../app/session";
import { GuardedButton } from "../../controls/GuardedButton";
import { plainText } from "../../controls/plainText";
import { ErrorMessage } from "../../controls/states";
import { formatMinute } from "../../time/format";
import { percentOf, periodNanos, periodText } from "./ruleDraft";
import { signalText } from "./signalText";
import { useRuleChange } from "./useRetention";
import css from "./retention.module.css";

export type RuleAction = "edit" | "delete";

interface SignalRulesProps {
  readonly bounds: SignalRetention;
  readonly rules: readonly SavedRule[];
  readonly open: (action: RuleAction, rule: SavedRule) => void;
}

/** Invalid periods come last. */
const lengthOf = (saved: SavedRule) => periodNanos(saved.rule.period) || 0;

/** The rules of one signal in order of precedence, and then its default. */
export function SignalRules({ bounds, rules, open }: SignalRulesProps) {
  const { name } = signalText(bounds.signal);
  const [active, deleted] = [false, true].map((isDeleted) =>
    rules
      .filter((one) => one.deleted === isDeleted)
      .toSorted((a, b) => lengthOf(b) - lengthOf(a))
      .map((saved) => <Rule key={saved.name} saved={saved} open={open} />),
  );
  return (
    <section aria-label={name}>
      <h2>{name}</h2>
      <ol className={css.rules}>
        {active}
        <li>
          <b>{periodText(bounds.defaultPeriodNanos)}</b>
          <div>
            All {active.length > 0 && "other "}
            {bounds.signal} <span className="text3">(the tenant's retention)</span>
          </div>
        </li>
      </ol>
      {deleted.length > 0 && (
        <details>
          <summary className="text3">Deleted rules: {deleted.length}</summary>
          <ol className={css.rules}>{deleted}</ol>
        </details>
      )}
    </section>
  );
}

function Rule({ saved, open }: { readonly saved: SavedRule } & Pick<SignalRulesProps, "open">) {
  const { http } = useSession();
  const undo = useRuleChange(() => undoRuleChange(http, saved));
  const { rule, deleted, effectivePeriodNanos, pendingUntil } = saved;
  const title = plainText(rule.title || saved.name);
  const nanos = lengthOf(saved);
  const isSampled = rule.sampleRate > 0 && rule.sampleRate < 1;
  const errors = [saved.error, undo.error?.message ?? ""].filter(Boolean);
  const action = (label: string, click: () => void) => (
    <GuardedButton
      needs="administer"
      owner=""
      aria-label={`${label} ${title}`}
      disabled={undo.isPending}
      onClick={click}
    >
      {label}
    </GuardedButton>
  );
  return (
    <li data-deleted={deleted || undefined}>
      <b>{nanos > 0 ? periodText(nanos) : plainText(rule.period)}</b>
      <div>
        <h3>{title}</h3>
        <p>
          {isSampled && `${percentOf(rule.sampleRate)} % of `}
          {rule.filter === "" ? `all ${rule.signal}` : <code>{plainText(rule.filter)}</code>}
        </p>
        {!deleted && effectivePeriodNanos > nanos && (
          <p>
            Data is cleaned up at most twice, so these items stay for{" "}
            {periodText(effectivePeriodNanos)}.
          </p>
        )}
        {pendingUntil > 0n && (
          <p className="warnText">
            {deleted ? "Deleted" : "Saved"}
            {saved.principal && ` by ${plainText(saved.principal)}`}. Pending until{" "}
            {formatMinute(pendingUntil)}; this change removes no data before then.
          </p>
        )}
        {errors.map((one) => (
          <ErrorMessage key={one} error={one} />
        ))}
      </div>
      <span>
        {pendingUntil > 0n && action(deleted ? "Restore" : "Undo", () => undo.mutate())}
        {!deleted && action("Edit", () => open("edit", saved))}
        {!deleted && action("Delete", () => open("delete", saved))}
      </span>
    </li>
  );
}
