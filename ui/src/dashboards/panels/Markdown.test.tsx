import { renderToStaticMarkup } from "react-dom/server";
import { expect, test } from "vitest";
import { Random } from "../../../bench/random";
import type { Chosen } from "../interpolate";
import Markdown from "./Markdown";
import { parseMarkdown } from "./markdownTree";

/** The panel's HTML without its frame and its classes. */
function html(text: string, chosen: Chosen = {}): string {
  return renderToStaticMarkup(<Markdown text={text} chosen={chosen} />).replace(
    /^<div.*?>|<\/div>$| class="[^"]*"/g,
    "",
  );
}

const link = (address: string, label: string) =>
  `<a href="${address}" target="_blank" rel="noreferrer">${label}</a>`;

test.each([
  ["# Orders\r\n#\nTo **do**:\nnow", "<h3>Orders</h3><p>To <strong>do</strong>:\nnow</p>"],
  ["Title\n===\n> one\n\n---", "<h3>Title</h3><blockquote><p>one</p></blockquote><hr/>"],
  ["- a\n  - b\n\n3. c", '<ul><li>a<ul><li>b</li></ul></li></ul><ol start="3"><li>c</li></ol>'],
  ["```\n# open", "<pre># open</pre>"],
  ["    indented", "<p>indented</p>"],
  ["`a*b*c` 2 * 3 * 4 \\* ~~old~~", "<p><code>a*b*c</code> 2 * 3 * 4 * <s>old</s></p>"],
  ["_so_ a_b_c $__from $__to", "<p><em>so</em> a_b_c $__from $__to</p>"],
  [
    "| | b\\|c |\n|:--|--:|\n| 1 | 2 |",
    "<table><thead><tr><td></td><th>b|c</th></tr></thead><tbody><tr><td>1</td><td>2</td></tr></tbody></table>",
  ],
])("renders %j", (text, expected) => expect(html(text)).toBe(expected));

test("HTML and control characters are shown as text", () => {
  expect(html("<img src=x onerror=alert(1)>\u001b&#x202e;")).toBe(
    "<p>&lt;img src=x onerror=alert(1)&gt;\u241b\u27e8U+202E\u27e9</p>",
  );
});

test.each([
  ['[the *page*](https://wiki/x "t")', link("https://wiki/x", "the <em>page</em>")],
  ["see https://wiki/x.", `see ${link("https://wiki/x", "https://wiki/x")}.`],
  ["![](https://wiki/a.png)", link("https://wiki/a.png", "https://wiki/a.png")],
  ["[![build](https://ci/a.svg)](https://ci)", link("https://ci", "build")],
  ["[https://a](https://b)", link("https://b", "https://a")],
  ["[a](javascript:alert(1))", "a"],
  ["[a](java&#115;cript:alert(1))", "a"],
  ["![a](data:image/png;base64,AAAA)", "a"],
  ["[a](//other) [b](/auth/logout) <mailto:c@d>", "a b mailto:c@d"],
])("only http and https addresses become links: %s", (text, expected) =>
  expect(html(text)).toBe(`<p>${expected}</p>`),
);

test("variable values are text, and are percent-encoded in addresses", () => {
  const chosen = { job: ["**a** & b"], url: ["javascript:alert(1)"] };
  expect(html("[$job](https://wiki/${job}) [x](${url:raw})", chosen)).toBe(
    `<p>${link("https://wiki/**a**%20%26%20b", "**a** &amp; b")} x</p>`,
  );
});

test("deep nesting does not overflow the stack", () => {
  const stars = "*".repeat(20_000);
  expect(html(`${stars}deep${stars}`)).toMatch(/^<p>(<strong>){31}deep(<\/strong>){31}<\/p>$/);
});

test("a list with more items than a call can have arguments", () => {
  const [list] = parseMarkdown("-\n".repeat(150_000));
  expect(list.children.length).toBe(150_000);
});

test("random text yields only known elements and http links", () => {
  const pieces = [
    ...String.raw`* _ ~~ # > - 1. | -|- [ ![ ] ]( ) ]: < \ &lt; " a $v`.split(" "),
    ..."` ``` <script> <img https://a javascript:a [a](https://a/$v) [a]($v)".split(" "),
    " ",
    "\n",
    "\n\n",
  ];
  const element =
    /<\/?(?:p|h3|blockquote|[uo]l|li|strong|em|s|code|pre|t(?:able|head|body|[rhd]))>|<hr\/>|<ol start="\d+">/g;
  const anchor = /<a href="https:\/\/[^"]*" target="_blank" rel="noreferrer">|<\/a>/g;
  const random = new Random(1);
  for (let round = 0; round < 200; round++) {
    const text = Array.from({ length: 30 }, () => random.pick(pieces)).join("");
    const rendered = html(text, { v: ['"><script>'] });
    expect(rendered.replace(element, "").replace(anchor, ""), text).not.toMatch(/[<>]/);
  }
});
