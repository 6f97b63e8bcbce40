import { lazy, Suspense, type ComponentProps } from "react";

const NoteLayer = lazy(() => import("./NoteLayer"));

/** The notes over a chart, whose element is the parent. No chart waits for their code. */
export function ChartNotes(props: ComponentProps<typeof NoteLayer>) {
  return (
    <Suspense>
      <NoteLayer {...props} />
    </Suspense>
  );
}
