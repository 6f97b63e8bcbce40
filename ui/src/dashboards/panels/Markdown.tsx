import { LinkedText, OutsideLink } from "../../controls/LinkedText";
import { plainText } from "../../controls/plainText";
import { interpolate, type Chosen } from "../interpolate";
import { blocksOf, inlinesOf, type Block } from "./markdownBlocks";
import css from "../dashboards.module.css";

/** A text panel: Markdown as elements of this page, never as HTML of its author. Values of variables are text in it, not Markdown. */
export default function Markdown({
  text,
  chosen,
}: {
  readonly text: string;
  readonly chosen: Chosen;
}) {
  return (
    <div className={css.text} tabIndex={0} role="region" aria-label="Text">
      {blocksOf(text).map((block, index) => (
        <Part key={index} block={block} chosen={chosen} />
      ))}
    </div>
  );
}

function Part({ block, chosen }: { readonly block: Block; readonly chosen: Chosen }) {
  const line = (text: string) => <Line text={text} chosen={chosen} />;
  switch (block.kind) {
    case "heading":
      return <h3>{line(block.text)}</h3>;
    case "code":
      return <pre className="mono">{plainText(interpolate(block.text, chosen, "text"))}</pre>;
    case "text":
      return <p>{line(block.text)}</p>;
    case "quote":
      return <blockquote>{line(block.text)}</blockquote>;
    case "rule":
      return <hr />;
    case "list": {
      const items = block.items.map((item, index) => <li key={index}>{line(item)}</li>);
      return block.isNumbered ? <ol>{items}</ol> : <ul>{items}</ul>;
    }
    case "table":
      return (
        <table>
          <thead>
            <tr>
              {block.head.map((cell, index) =>
                cell === "" ? <td key={index}>{cell}</td> : <th key={index}>{line(cell)}</th>,
              )}
            </tr>
          </thead>
          <tbody>
            {block.rows.map((row, place) => (
              <tr key={place}>
                {row.map((cell, index) => (
                  <td key={index}>{line(cell)}</td>
                ))}
              </tr>
            ))}
          </tbody>
        </table>
      );
  }
}

function Line({ text, chosen }: { readonly text: string; readonly chosen: Chosen }) {
  return inlinesOf(text).map((one, index) => {
    const words = interpolate(one.text, chosen, "text");
    if (one.address !== undefined) {
      return (
        <OutsideLink key={index} address={interpolate(one.address, chosen, "percentencode")}>
          {plainText(words)}
        </OutsideLink>
      );
    }
    switch (one.style) {
      case "code":
        return (
          <code key={index} className="mono">
            {plainText(words)}
          </code>
        );
      case "strong":
        return (
          <strong key={index}>
            <Line text={one.text} chosen={chosen} />
          </strong>
        );
      case "emphasis":
        return (
          <em key={index}>
            <Line text={one.text} chosen={chosen} />
          </em>
        );
      case undefined:
        return <LinkedText key={index} text={words} />;
    }
  });
}
