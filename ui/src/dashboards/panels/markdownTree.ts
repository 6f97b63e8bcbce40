import MarkdownIt, { type Token } from "markdown-it";

/** A token of markdown-it, with the tokens that it encloses. */
export interface MarkdownNode {
  readonly token: Token;
  readonly children: MarkdownNode[];
}

/** Deeper elements are flattened: markdown-it does not limit nested emphasis, and React recurses. */
const DEPTH_MAX = 32;

// Text that was converted from HTML is often indented, so indentation does not start a code block.
const parser = new MarkdownIt({ html: false }).disable("code");
// Addresses may contain variables, so they are encoded and checked only when they are rendered.
parser.normalizeLink = (address) => address;
parser.validateLink = () => true;

/** Parses CommonMark with tables and strikethrough. HTML stays text. Addresses are not checked. */
export function parseMarkdown(text: string): MarkdownNode[] {
  return treeOf(parser.parse(text, {}), 0);
}

function treeOf(tokens: readonly Token[], depth: number): MarkdownNode[] {
  const roots: MarkdownNode[] = [];
  const open = [roots];
  for (const token of tokens.flatMap((one) =>
    one.type === "inline" ? (one.children ?? []) : one,
  )) {
    const siblings = open[open.length - 1];
    const isTooDeep = depth + open.length > DEPTH_MAX;
    if (token.nesting === -1) {
      open.pop();
    } else if (token.nesting === 1 && isTooDeep) {
      open.push(siblings);
    } else if (token.type !== "text" || token.content !== "") {
      const children = isTooDeep ? [] : treeOf(token.children ?? [], depth + open.length);
      siblings.push({ token, children });
      if (token.nesting === 1) {
        open.push(children);
      }
    }
  }
  return roots;
}
