import type { BarsInput } from "./barsInput";

/** The marks over the whole height, and the stretch between them. */
export function drawMeasure(
  context: CanvasRenderingContext2D,
  { state, scale, palette }: BarsInput,
): void {
  const { measure, height, width } = state;
  if (measure === undefined) {
    return;
  }
  const marks = [measure.from, measure.to ?? measure.from]
    .map((time) => scale.x(time))
    .sort((a, b) => a - b);
  const [left, right] = marks.map((x) => Math.min(width + 2, Math.max(-2, x)));
  context.fillStyle = palette.accentTint;
  context.fillRect(left, 0, right - left, height);
  context.fillStyle = palette.accent;
  for (const x of marks) {
    context.fillRect(Math.round(x), 0, 1, height);
  }
}
