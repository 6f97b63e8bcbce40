// @vitest-environment jsdom
import { useLayoutEffect } from "react";
import { render } from "@testing-library/react";
import { expect, test, vi } from "vitest";
import { QueryEditor } from "./QueryEditor";

const editor = vi.hoisted(() => ({ text: "" }));
vi.mock("./codeEditor", () => ({
  openEditor: () => ({
    setText: (text: string) => void (editor.text = text),
    setLanguage: () => {},
    setProblem: () => {},
    close: () => {},
  }),
}));

const LANGUAGE = { load: async () => [] };

/** Types between React's commit and its passive effects. */
function Typist({ text, next }: { readonly text: string; readonly next: string }) {
  useLayoutEffect(() => {
    editor.text += next;
  }, [next]);
  return <QueryEditor text={text} language={LANGUAGE} label="Query" />;
}

test("rendering one keystroke does not undo the next", async () => {
  const { rerender } = render(<Typist text="s" next="" />);
  await expect.poll(() => editor.text).toBe("s");

  editor.text = "su";
  rerender(<Typist text="su" next="m" />);

  expect(editor.text).toBe("sum");
});
