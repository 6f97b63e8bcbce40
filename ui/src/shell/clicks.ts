import { notifyManager } from "@tanstack/react-query";

/** Not `select`, whose menu takes the release of the button from the page. */
const CONTROLS = "a, button, input, label, summary, tr, [role=option], [role=row], .u-over";

/** Makes a click reach the element on which it began, although content arrives before it ends. */
export function protectClicks(): void {
  deferResultsWhilePressed();
  followMovedElements();
}

/** A query result could move a pressed control, remove it, or give its row to another item. */
function deferResultsWhilePressed(): void {
  let isPressed = false;
  const pending: (() => void)[] = [];
  const flushSoon = () =>
    setTimeout(() => isPressed || pending.splice(0).forEach((notify) => notify()));
  notifyManager.setScheduler((notify) => {
    pending.push(notify);
    flushSoon();
  });

  const press = ({ button, target }: PointerEvent) => {
    if (button === 0 && target instanceof Element && !target.closest("select")) {
      isPressed ||= target.closest(CONTROLS) !== null;
    }
  };
  const release = () => {
    if (isPressed) {
      isPressed = false;
      flushSoon();
    }
  };
  addEventListener("pointerdown", press, true);
  for (const type of ["pointerup", "pointercancel", "contextmenu"]) {
    addEventListener(type, release, true);
  }
  // The button can also be released where the page does not see it.
  addEventListener("blur", release);
  addEventListener("pointermove", ({ buttons }) => buttons === 0 && release(), true);
}

/**
 * Lazy code, fonts and streams can still move an element from under the pointer. The browser then
 * clicks the common ancestor of the elements under the press and under the release.
 */
function followMovedElements(): void {
  let pressed: { readonly element: Element; readonly bounds: DOMRect } | undefined;
  const press = ({ target }: PointerEvent) => {
    pressed = target instanceof Element ? { element: target, bounds: boundsOf(target) } : undefined;
  };
  const click = (event: MouseEvent) => {
    // A click by keyboard or script has no count.
    if (pressed === undefined || event.detail === 0) {
      return;
    }
    const { element, bounds } = pressed;
    pressed = undefined;
    const hasMoved = isInside(event, bounds) && !isInside(event, boundsOf(element));
    if (
      hasMoved &&
      element.isConnected &&
      event.target !== element &&
      !element.closest(":disabled")
    ) {
      event.preventDefault();
      event.stopImmediatePropagation();
      element.dispatchEvent(new MouseEvent("click", event));
    }
  };
  addEventListener("pointerdown", press, true);
  addEventListener("click", click, true);
}

function boundsOf(element: Element): DOMRect {
  return (element.closest(CONTROLS) ?? element).getBoundingClientRect();
}

function isInside({ clientX: x, clientY: y }: MouseEvent, bounds: DOMRect): boolean {
  return x >= bounds.left && x < bounds.right && y >= bounds.top && y < bounds.bottom;
}
