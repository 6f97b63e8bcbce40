import { useEffect, useState } from "react";
import { Button } from "./Button";
import css from "./controls.module.css";

const PATIENCE_SECONDS = 2;

/** After two seconds of waiting: how long it has been, and the way out. */
export function Waiting({ on, cancel }: { readonly on: boolean; readonly cancel: () => void }) {
  const [seconds, setSeconds] = useState(0);
  useEffect(() => {
    if (!on) {
      return undefined;
    }
    const began = Date.now();
    const timer = setInterval(() => setSeconds(Math.floor((Date.now() - began) / 1_000)), 500);
    return () => {
      clearInterval(timer);
      setSeconds(0);
    };
  }, [on]);
  return on && seconds >= PATIENCE_SECONDS ? (
    <span className={css.waiting} role="status">
      {seconds} s <Button onClick={cancel}>Cancel</Button>
    </span>
  ) : null;
}
