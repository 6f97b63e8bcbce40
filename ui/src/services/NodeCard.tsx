import { ChevronRight } from "lucide-react";
import { plainText } from "../controls/plainText";
import { useFigures } from "../controls/useFigures";
import { dependencyType } from "./dependencyTypes";
import type { MapNode } from "./graph";
import { currentFigures, healthText, isAbnormal, toneOf } from "./health";
import { HealthDot } from "./HealthDot";
import type { MapVariant } from "./mapVariant";
import { useFiguresText } from "./useFiguresText";
import { GroupSummary } from "./GroupSummary";
import css from "./map.module.css";

interface NodeCardProps {
  readonly node: MapNode;
  readonly variant: MapVariant;
  readonly at: { readonly x: number; readonly y: number };
  readonly seconds: number;
  readonly state: {
    readonly isFocus: boolean;
    readonly isFaded: boolean;
    readonly isTabStop: boolean;
  };
  readonly reached: (id: string) => void;
  readonly point: (id: string | undefined) => void;
  readonly open: (node: MapNode) => void;
}

/** A node of the service map. Its colour shows its health. */
export function NodeCard({
  node,
  variant,
  at,
  seconds,
  state,
  reached,
  point,
  open,
}: NodeCardProps) {
  const { formatRate, formatPercent, formatPercentile } = useFigures();
  const { isFocus, isFaded, isTabStop } = state;
  const { health, members } = node;
  const figuresText = useFiguresText();
  const figures = { ...node, ...currentFigures(health, seconds) };
  const summary = figures.count > 0 ? `: ${figuresText(figures, seconds)}` : "";
  const Icon = members ? ChevronRight : dependencyType(node.type)?.icon;
  const name = plainText(node.name);
  return (
    <button
      type="button"
      data-node={node.id}
      data-state={node.outsideScope ? "unknown" : health?.state}
      data-tone={toneOf(members?.[0].health ?? health)}
      aria-expanded={members && false}
      data-group={members && node.name}
      data-focus={isFocus || undefined}
      data-faded={isFaded || undefined}
      className={css.node}
      tabIndex={isTabStop ? 0 : -1}
      style={{
        left: at.x - variant.node.width / 2,
        top: at.y - variant.node.height / 2,
        width: variant.node.width,
        height: variant.node.height,
      }}
      onClick={() => open(node)}
      onFocus={() => reached(node.id)}
      onPointerEnter={() => point(node.id)}
      onPointerLeave={() => point(undefined)}
      title={`${name}${node.outsideScope ? ": outside your scope" : summary}${health ? `\nState: ${healthText(health)}` : ""}`}
    >
      <b>
        {Icon && <Icon size={12} aria-hidden="true" />}
        <span className="cut">{name}</span>
        {isAbnormal(health) && <HealthDot health={health} />}
      </b>
      {variant.hasFigures && node.outsideScope && <span>outside your scope</span>}
      {members && <GroupSummary members={members} />}
      {variant.hasFigures && !node.outsideScope && !members && (
        <span>
          <span>{formatRate(figures.count, seconds)}</span>
          <span className={health?.state === "failing" ? "errorText" : undefined}>
            {formatPercent(figures.errors, figures.count)}
            <span className="hidden"> errors</span>
          </span>
          <span>
            {figures.p99 !== undefined && (
              <>
                <span className="hidden">p99 </span>
                {formatPercentile(figures.p99)}
              </>
            )}
          </span>
        </span>
      )}
    </button>
  );
}
