import { COLUMNS, type Place } from "../model";
import { listAt, numberAt, textAt, valueAt } from "./json";

/** A Grafana panel or row title, with its requested size. */
export interface Tile {
  readonly json: unknown;
  /** Undefined: beside the one before it, if there is room. */
  readonly x: number | undefined;
  readonly width: number;
  readonly height: number;
}

const HEIGHT = 8;
const HEIGHT_MAX = 100;

/** All panels from top to bottom, those of folded rows and those of the `rows` before Grafana 5 as well. */
export function tilesOf(dashboard: unknown): Tile[] {
  const rows = listAt(dashboard, "rows").filter((row) => !valueAt(row, "repeatIteration"));
  const hasTitles = rows.some(
    (row) => valueAt(row, "showTitle") || valueAt(row, "collapse") || valueAt(row, "repeat"),
  );
  return [
    ...inOrder(listAt(dashboard, "panels")).flatMap((panel) =>
      textAt(panel, "type") === "row"
        ? [titleTile(panel), ...inOrder(listAt(panel, "panels")).map(gridTile)]
        : [gridTile(panel)],
    ),
    ...rows.flatMap((row) => [
      ...(hasTitles ? [titleTile(row)] : []),
      ...originals(listAt(row, "panels")).map((panel, index) => spanTile(panel, row, index)),
    ]),
  ];
}

/** Without the copies that Grafana saved of repeated panels. */
function originals(panels: readonly unknown[]): unknown[] {
  return panels.filter((one) => !valueAt(one, "repeatPanelId"));
}

/** A panel that has no place follows the one before it. */
function inOrder(panels: readonly unknown[]): unknown[] {
  let [x, y] = [0, 0];
  const placed = originals(panels).map((panel) => {
    [x, y] = [numberAt(panel, "gridPos.x") ?? x, numberAt(panel, "gridPos.y") ?? y];
    return { panel, x, y };
  });
  return placed.sort((a, b) => a.y - b.y || a.x - b.x).map((one) => one.panel);
}

function titleTile(row: unknown): Tile {
  return {
    json: { type: "row", title: valueAt(row, "title"), repeat: valueAt(row, "repeat") },
    x: 0,
    width: COLUMNS,
    height: 1,
  };
}

function gridTile(json: unknown): Tile {
  return {
    json,
    x: numberAt(json, "gridPos.x"),
    width: numberAt(json, "gridPos.w") || COLUMNS / 2,
    height: numberAt(json, "gridPos.h") || HEIGHT,
  };
}

/** Old rows are 12 spans wide and have their height in pixels. */
const SPAN = { columns: 2, default: 4, defaultPixels: 250, leastPixels: 90, rowPixels: 38 };

function spanTile(json: unknown, row: unknown, index: number): Tile {
  const pixels = numberAt(json, "height") || numberAt(row, "height") || SPAN.defaultPixels;
  const width = Math.floor(numberAt(json, "span") || SPAN.default) * SPAN.columns;
  return {
    json,
    x: index === 0 ? 0 : undefined,
    width: width || SPAN.columns,
    height: Math.ceil(Math.max(SPAN.leastPixels, pixels) / SPAN.rowPixels),
  };
}

/** Places each tile as high as earlier tiles allow, inside the grid and without overlap. */
export function placesOf(tiles: readonly Tile[]): Place[] {
  const within = (value: number, least: number, most: number) =>
    Math.min(most, Math.max(least, Math.round(value)));
  const bottoms = Array.from({ length: COLUMNS }, () => 0);
  let [right, top] = [0, 0];
  return tiles.map((tile): Place => {
    const [width, height] = [within(tile.width, 1, COLUMNS), within(tile.height, 1, HEIGHT_MAX)];
    const x = within(tile.x ?? (right + width <= COLUMNS ? right : 0), 0, COLUMNS - width);
    const isBeside = tile.x === undefined && x > 0;
    top = Math.max(isBeside ? top : 0, ...bottoms.slice(x, x + width));
    right = x + width;
    bottoms.fill(top + height, x, right);
    return [x, top, width, height];
  });
}
