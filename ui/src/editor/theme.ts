import { HighlightStyle, syntaxHighlighting } from "@codemirror/language";
import { EditorView } from "@codemirror/view";
import { tags } from "@lezer/highlight";

const FLOAT = {
  background: "var(--bg-float)",
  border: "1px solid var(--line-strong)",
  borderRadius: "var(--radius)",
  boxShadow: "var(--shadow-float)",
  color: "var(--text)",
};

/** The editor in the page's tokens, which reach it through its shadow root. */
const view = EditorView.theme({
  "&": {
    color: "var(--text)",
    font: "var(--fs-mono)/18px var(--font-mono)",
    fontVariantLigatures: "none",
  },
  "&.cm-focused": { outline: "0" },
  ".cm-scroller": { font: "inherit", overflow: "hidden auto" },
  ".cm-content": { padding: "3px 0", caretColor: "var(--text)" },
  ".cm-line": { padding: "0" },
  ".cm-placeholder": { color: "var(--text-3)" },
  "& ::selection, .cm-line::selection, .cm-line ::selection": { background: "var(--accent-tint)" },
  "&.cm-focused .cm-matchingBracket": { background: "var(--accent-tint)" },
  "&.cm-focused .cm-nonmatchingBracket": { background: "var(--error-tint)" },
  ".cm-lintRange-error": {
    backgroundImage: "none",
    textDecoration: "underline wavy var(--error)",
    textDecorationSkipInk: "none",
  },
  ".cm-tooltip": { ...FLOAT, zIndex: "30" },
  ".cm-tooltip.cm-tooltip-autocomplete": { marginTop: "6px" },
  ".cm-tooltip-lint": { padding: "0" },
  ".cm-diagnostic": { padding: "5px 8px", borderLeft: "0", font: "12px/16px var(--font-ui)" },
  ".cm-tooltip.cm-tooltip-autocomplete > ul": {
    font: "12px/22px var(--font-mono)",
    minWidth: "360px",
    maxWidth: "min(680px, 90vw)",
    maxHeight: "270px",
    padding: "4px",
  },
  ".cm-tooltip.cm-tooltip-autocomplete > ul > li": {
    display: "flex",
    gap: "10px",
    padding: "0 8px",
    borderRadius: "var(--radius)",
    color: "var(--text)",
    lineHeight: "22px",
  },
  ".cm-tooltip.cm-tooltip-autocomplete > ul > li[aria-selected]": {
    background: "var(--accent-tint)",
    color: "var(--text)",
  },
  ".cm-completionType": {
    order: "-1",
    width: "54px",
    flex: "none",
    color: "var(--text-3)",
    fontFamily: "var(--font-ui)",
    fontSize: "11px",
  },
  ".cm-completionLabel": { overflow: "hidden", textOverflow: "ellipsis" },
  ".cm-completionMatchedText": { textDecoration: "none", color: "var(--accent-text)" },
  ".cm-completionDetail": {
    marginLeft: "auto",
    fontStyle: "normal",
    color: "var(--text-3)",
    fontFamily: "var(--font-ui)",
    fontSize: "11px",
    flex: "none",
    maxWidth: "260px",
    overflow: "hidden",
    textOverflow: "ellipsis",
  },
  ".cm-tooltip.cm-completionInfo": {
    ...FLOAT,
    padding: "6px 10px",
    font: "12px/17px var(--font-ui)",
    maxWidth: "360px",
    color: "var(--text-2)",
  },
  ".cm-key": { color: "var(--text-3)" },
  ".cm-word": { color: "var(--accent-text)" },
});

const highlighting = syntaxHighlighting(
  HighlightStyle.define([
    {
      tag: [
        tags.labelName,
        tags.propertyName,
        tags.operator,
        tags.punctuation,
        tags.paren,
        tags.squareBracket,
        tags.brace,
      ],
      color: "var(--text-2)",
    },
    { tag: [tags.keyword, tags.modifier, tags.operatorKeyword], color: "var(--accent-text)" },
    { tag: [tags.function(tags.variableName)], color: "var(--accent-text)" },
    { tag: [tags.string, tags.number, tags.bool], color: "var(--text)" },
    { tag: tags.comment, color: "var(--text-3)" },
  ]),
);

export const EDITOR_THEME = [view, highlighting];
