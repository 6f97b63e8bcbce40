import { useMemo } from "react";
import { usePalette } from "../app/theme";
import type { Palette } from "../styles/palette";
import { coloursOf, HIDDEN_SERVICE } from "../styles/serviceColours";
import type { Skeleton } from "./skeleton";

/** The tokens for canvases that draw a trace, with a colour for each of its services, in its order. */
export function useTracePalette({ services }: Pick<Skeleton, "services">): Palette {
  const palette = usePalette();
  return useMemo(
    () => ({
      ...palette,
      services: coloursOf(services, palette.services).map((colour, index) =>
        services[index] === HIDDEN_SERVICE ? palette.lineStrong : colour,
      ),
    }),
    [palette, services],
  );
}
