/** A part of a Markdown text that stands for itself. */
export type Block =
  | { readonly kind: "heading" | "text" | "code" | "quote"; readonly text: string }
  | { readonly kind: "rule" }
  | {
      readonly kind: "table";
      readonly head: readonly string[];
      readonly rows: readonly (readonly string[])[];
    }
  | { readonly kind: "list"; readonly isNumbered: boolean; readonly items: string[] };

/** A piece of a line in one style; an address makes it a link. */
export interface Inline {
  readonly text: string;
  readonly style?: "strong" | "emphasis" | "code";
  readonly address?: string;
}

const HEADING = /^ {0,3}#{1,6}\s(.*)$/;
/** Below a paragraph it makes a heading of that. */
const RULE = /^ {0,3}(?:-{3,}|={3,}|\*{3,}|_{3,})\s*$/;
const QUOTE = /^ {0,3}> ?/;
const ITEM = /^\s*(?:[-*+]|(\d+)[.)])\s+(.*)$/;
const FENCE = /^\s*(?:```|~~~)/;

/** Headings, lists, tables, quotations, code and paragraphs of a text. Everything else, HTML included, stays the text that it is. */
export function blocksOf(markdown: string): Block[] {
  const blocks: Block[] = [];
  const lines = markdown.split(/\r?\n/);
  let paragraph: string[] = [];
  const endParagraph = () => {
    if (paragraph.length > 0) {
      blocks.push({ kind: "text", text: paragraph.join("\n") });
      paragraph = [];
    }
  };
  for (let at = 0; at < lines.length; at++) {
    const line = lines[at];
    const heading = HEADING.exec(line);
    const item = ITEM.exec(line);
    if (FENCE.test(line)) {
      endParagraph();
      const code = linesWhile(lines, at + 1, (one) => !FENCE.test(one));
      blocks.push({ kind: "code", text: code.join("\n") });
      at += code.length + 1;
    } else if (line.includes("|") && isTableRule(lines[at + 1] ?? "")) {
      endParagraph();
      const rows = linesWhile(lines, at + 2, (one) => one.includes("|"));
      blocks.push({ kind: "table", head: cellsOf(line), rows: rows.map(cellsOf) });
      at += rows.length + 1;
    } else if (QUOTE.test(line)) {
      endParagraph();
      const quoted = linesWhile(lines, at, (one) => QUOTE.test(one));
      blocks.push({ kind: "quote", text: quoted.map((one) => one.replace(QUOTE, "")).join("\n") });
      at += quoted.length - 1;
    } else if (RULE.test(line)) {
      const title = /[-=]/.test(line) ? paragraph.pop() : undefined;
      endParagraph();
      blocks.push(title === undefined ? { kind: "rule" } : { kind: "heading", text: title });
    } else if (heading) {
      endParagraph();
      const text = heading[1].trim().replace(/ #{1,6}$/, "");
      blocks.push(...(text === "" ? [] : [{ kind: "heading", text } as const]));
    } else if (item) {
      endParagraph();
      addItem(blocks, item[2], item[1] !== undefined);
    } else if (line.trim() === "") {
      endParagraph();
    } else {
      paragraph.push(line);
    }
  }
  endParagraph();
  return blocks;
}

function linesWhile(
  lines: readonly string[],
  from: number,
  belongs: (line: string) => boolean,
): string[] {
  let to = from;
  while (to < lines.length && belongs(lines[to])) {
    to++;
  }
  return lines.slice(from, to);
}

/** The line below a table's head. */
function isTableRule(line: string): boolean {
  return line.includes("|") && cellsOf(line).every((cell) => /^:?-+:?$/.test(cell));
}

function cellsOf(line: string): string[] {
  return line
    .trim()
    .replace(/^\||(?<!\\)\|$/g, "")
    .split(/(?<!\\)\|/)
    .map((cell) => cell.trim().replaceAll("\\|", "|"));
}

function addItem(blocks: Block[], text: string, isNumbered: boolean): void {
  const last = blocks.at(-1);
  if (last?.kind === "list" && last.isNumbered === isNumbered) {
    last.items.push(text);
  } else {
    blocks.push({ kind: "list", isNumbered, items: [text] });
  }
}

/** Code, strong, emphasis, links or pictures with their address, underscores around whole words, and an escaped sign. */
const STYLED =
  /`([^`\n]{1,999})`|\*\*([^*\n]{1,999})\*\*|\*([^*\s][^*\n]{0,999})\*|!?\[([^\]\n]{0,999})\]\(([^()\s]{1,1999}(?:\([^()\s]{0,99}\)[^()\s]{0,99}){0,9})(?:\s[^)\n]{0,999})?\)|(?<![\w$/{])(_{1,2})([^_\s][^_\n]{0,999})\6(?!\w)|\\([!-/:-@[-`{-~])/g;

export function inlinesOf(text: string): Inline[] {
  const pieces: Inline[] = [];
  let from = 0;
  for (const match of text.matchAll(STYLED)) {
    const [whole, code, strong, emphasis, label, address, underscores, underlined, escaped] = match;
    pieces.push({ text: text.slice(from, match.index) });
    pieces.push(
      code !== undefined
        ? { text: code, style: "code" }
        : strong !== undefined
          ? { text: strong, style: "strong" }
          : emphasis !== undefined
            ? { text: emphasis, style: "emphasis" }
            : underscores !== undefined
              ? { text: underlined, style: underscores === "_" ? "emphasis" : "strong" }
              : escaped !== undefined
                ? { text: escaped }
                : { text: label || address, address },
    );
    from = match.index + whole.length;
  }
  return [...pieces, { text: text.slice(from) }].filter((one) => one.text !== "");
}
