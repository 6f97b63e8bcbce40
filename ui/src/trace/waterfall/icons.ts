/** Icons of Lucide on a grid of 24, as everywhere else in the UI, for canvases. */
const PATHS = {
  open: "m6 9 6 6 6-6",
  collapse: "m9 18 6-6-6-6",
  error: "M22 12a10 10 0 1 1-20 0a10 10 0 1 1 20 0M12 8v4M12 16h.01",
  missing:
    "m18.84 12.25 1.72-1.71h-.02a5.004 5.004 0 0 0-.12-7.07 5.006 5.006 0 0 0-6.95 0l-1.72 1.71" +
    "M5.17 11.75l-1.71 1.71a5.004 5.004 0 0 0 .12 7.07 5.006 5.006 0 0 0 6.95 0l1.71-1.71M8 2v3M2 8h3M16 19v3M19 16h3",
};
const GRID = 24;
const LINE = 1.75;

export type IconName = keyof typeof PATHS;

const paths = new Map<IconName, Path2D>();

export function drawIcon(
  context: CanvasRenderingContext2D,
  name: IconName,
  x: number,
  y: number,
  size: number,
  colour: string,
): void {
  const path = paths.get(name) ?? new Path2D(PATHS[name]);
  paths.set(name, path);
  context.save();
  context.translate(x, y);
  context.scale(size / GRID, size / GRID);
  context.strokeStyle = colour;
  context.lineWidth = LINE;
  context.lineCap = context.lineJoin = "round";
  context.stroke(path);
  context.restore();
}
