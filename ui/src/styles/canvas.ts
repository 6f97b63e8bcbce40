/**
 * Gives a canvas the device's resolution and returns its context in CSS pixels; undefined where there is none. One that
 * covers all its pixels costs less without an alpha channel.
 */
export function contextFor(
  canvas: HTMLCanvasElement,
  width: number,
  height: number,
  alpha = true,
): CanvasRenderingContext2D | undefined {
  const ratio = window.devicePixelRatio || 1;
  const pixelWidth = Math.max(1, Math.round(width * ratio));
  const pixelHeight = Math.max(1, Math.round(height * ratio));
  if (canvas.width !== pixelWidth || canvas.height !== pixelHeight) {
    canvas.width = pixelWidth;
    canvas.height = pixelHeight;
    canvas.style.width = `${width}px`;
    canvas.style.height = `${height}px`;
  }
  const context = canvas.getContext("2d", { alpha }) ?? undefined;
  context?.setTransform(ratio, 0, 0, ratio, 0, 0);
  return context;
}

/** Draws the confidence interval of one step as a translucent band. */
export function drawInterval(
  context: CanvasRenderingContext2D,
  colour: string,
  left: number,
  width: number,
  top: number,
  bottom: number,
): void {
  context.fillStyle = colour;
  context.globalAlpha = 0.16;
  context.fillRect(left, top, width, bottom - top);
  context.globalAlpha = 1;
}
