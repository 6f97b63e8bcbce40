import type { BarsInput } from "./barsInput";
import type { PathPiece } from "./pathPieces";
import { ROW_HEIGHT } from "./viewState";

/** The critical path: a line on the bars with an edge of opposite brightness, and thin links from row to row. */
export function drawPath(
  context: CanvasRenderingContext2D,
  { path, links: linked, state, palette }: BarsInput,
): void {
  const y = (piece: PathPiece) => piece.index * ROW_HEIGHT - state.scrollTop + ROW_HEIGHT / 2;
  const isVisible = (piece: PathPiece) =>
    y(piece) > -ROW_HEIGHT && y(piece) < state.height + ROW_HEIGHT;
  const links = new Path2D();
  for (let at = 1; at < linked.length; at++) {
    const [top, bottom] = [y(linked[at - 1]), y(linked[at])].sort((a, b) => a - b);
    if (bottom > 0 && top < state.height) {
      const x = Math.round(linked[at].left) + 0.5;
      links.moveTo(x, Math.max(-2, top));
      links.lineTo(x, Math.min(state.height + 2, bottom));
    }
  }
  const line = new Path2D();
  for (const piece of path.filter(isVisible)) {
    line.moveTo(piece.left, y(piece));
    line.lineTo(Math.max(piece.left + 1, piece.right), y(piece));
  }
  stroke(context, links, palette.pathHalo, 3);
  stroke(context, links, palette.pathLink, 1);
  stroke(context, line, palette.pathHalo, 4);
  stroke(context, line, palette.pathLine, 2);
}

function stroke(
  context: CanvasRenderingContext2D,
  path: Path2D,
  colour: string,
  width: number,
): void {
  context.strokeStyle = colour;
  context.lineWidth = width;
  context.stroke(path);
}
