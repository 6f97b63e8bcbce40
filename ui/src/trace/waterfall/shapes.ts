export const BAR_TOP = 4;
export const BAR_HEIGHT = 14;

/** Left and right end of something on a canvas. */
export interface Edges {
  readonly left: number;
  readonly right: number;
}

/** A path of a box with round corners. */
export function box(
  context: CanvasRenderingContext2D,
  x: number,
  y: number,
  width: number,
  height: number,
  radius = 2,
): void {
  context.beginPath();
  context.roundRect(x, y, width, height, Math.min(radius, width / 2));
}

let hatchColour = "";
let hatchTile: HTMLCanvasElement | undefined;

/** Slanted stripes; their tile is drawn once a theme. */
export function hatchOf(context: CanvasRenderingContext2D, colour: string): CanvasPattern | string {
  if (hatchTile === undefined || hatchColour !== colour) {
    hatchColour = colour;
    hatchTile = document.createElement("canvas");
    hatchTile.width = hatchTile.height = 6;
    const tile = hatchTile.getContext("2d");
    if (tile) {
      tile.strokeStyle = colour;
      tile.lineWidth = 1.5;
      tile.beginPath();
      for (const shift of [-6, 0, 6]) {
        tile.moveTo(shift - 1, 7);
        tile.lineTo(shift + 7, -1);
      }
      tile.stroke();
    }
  }
  return context.createPattern(hatchTile, "repeat") ?? "transparent";
}
