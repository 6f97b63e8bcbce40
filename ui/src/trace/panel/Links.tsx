import { Link, useSearch } from "@tanstack/react-router";
import type { SpanDetails } from "../../api/spans";
import { keepShared, type SharedSearch } from "../../app/search";
import { plainText } from "../../controls/plainText";
import { formatCount } from "../../time/format";
import { rowsOfSpans } from "../spanRows";
import type { WaterfallView } from "../waterfall/view";
import css from "./panel.module.css";

interface LinksProps {
  readonly view: WaterfallView;
  readonly span: SpanDetails;
}

/** Spans of this or other traces that the span points to. */
export function Links({ view, span }: LinksProps) {
  const shared = keepShared(useSearch({ strict: false }) as SharedSearch);
  if (span.links.length === 0) {
    return null;
  }
  const { skeleton } = view.trace;
  const rows = rowsOfSpans(
    skeleton,
    span.links.map((link) => link.spanId),
  );
  return (
    <section className={css.section}>
      <h3>
        Links <small>{formatCount(span.links.length)}</small>
        {span.droppedLinks > 0 && <span>dropped {formatCount(span.droppedLinks)}</span>}
      </h3>
      {span.links.map((link, index) => {
        const row = link.traceId === skeleton.traceId ? (rows.get(link.spanId) ?? -1) : -1;
        const text = `span ${link.spanId}${link.attributes.map((one) => ` ${one.key}=${one.text}`).join("")}`;
        const className = `${css.line} ${css.linkLine}`;
        return row >= 0 ? (
          <button key={index} type="button" className={className} onClick={() => view.jumpTo(row)}>
            <span className="accentText">this trace</span>
            <span />
            <span className="text2">{plainText(text)}</span>
          </button>
        ) : (
          <Link
            key={index}
            to="/trace/$traceId"
            params={{ traceId: link.traceId }}
            search={{ ...shared, span: link.spanId }}
            className={className}
          >
            <span className="accentText">{link.traceId.slice(0, 8)}</span>
            <span />
            <span className="text2">{plainText(text)}</span>
          </Link>
        );
      })}
    </section>
  );
}
