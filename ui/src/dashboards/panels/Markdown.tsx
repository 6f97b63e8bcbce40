import { Fragment, useMemo, type ReactNode } from "react";
import { LinkedText, OutsideLink } from "../../controls/LinkedText";
import { plainText } from "../../controls/plainText";
import { interpolate, type Chosen } from "../interpolate";
import { parseMarkdown, type MarkdownNode } from "./markdownTree";
import css from "../dashboards.module.css";

/** Elements that are rendered with their own tag and no attributes. */
const PLAIN_TAGS = [
  "p",
  "blockquote",
  "ul",
  "li",
  "strong",
  "em",
  "s",
  "table",
  "thead",
  "tbody",
  "tr",
  "td",
] as const;

/**
 * A text panel. The parsed Markdown becomes React elements, so the author cannot inject HTML.
 * Variables are substituted after parsing, so their values are text, not Markdown.
 */
export default function Markdown({
  text,
  chosen,
}: {
  readonly text: string;
  readonly chosen: Chosen;
}) {
  const nodes = useMemo(() => parseMarkdown(text), [text]);
  return (
    <div className={css.text} tabIndex={0} role="region" aria-label="Text">
      {renderAll(nodes, chosen, false)}
    </div>
  );
}

function renderAll(nodes: readonly MarkdownNode[], chosen: Chosen, inLink: boolean): ReactNode {
  return nodes.map((node, index) => (
    <Fragment key={index}>{render(node, chosen, inLink)}</Fragment>
  ));
}

function render({ token, children }: MarkdownNode, chosen: Chosen, inLink: boolean): ReactNode {
  const text = () => interpolate(token.content, chosen, "text");
  const content = () => renderAll(children, chosen, inLink);
  switch (token.type) {
    case "text":
      return inLink ? plainText(text()) : <LinkedText text={text()} />;
    case "softbreak":
    case "hardbreak":
      return "\n";
    case "code_inline":
      return <code className="mono">{plainText(text())}</code>;
    case "fence":
      return <pre className="mono">{plainText(text())}</pre>;
    case "hr":
      return <hr />;
    case "heading_open":
      // The page has an h1 and the panel an h2.
      return children.length > 0 && <h3>{content()}</h3>;
    case "ordered_list_open":
      return <ol start={Number(token.attrGet("start") ?? 1)}>{content()}</ol>;
    case "th_open":
      // Screen readers need a name for each header cell.
      return children.length > 0 ? <th>{content()}</th> : <td>{content()}</td>;
    case "link_open":
    case "image": {
      // The content security policy blocks images from other origins, so an image becomes a link.
      const target = String(token.attrGet("href") ?? token.attrGet("src"));
      const address = interpolate(target, chosen, "percentencode");
      const label = children.length > 0 ? renderAll(children, chosen, true) : plainText(address);
      return inLink ? label : <OutsideLink address={address}>{label}</OutsideLink>;
    }
    default: {
      const Tag = PLAIN_TAGS.find((tag) => tag === token.tag);
      return Tag === undefined || token.hidden ? content() : <Tag>{content()}</Tag>;
    }
  }
}
