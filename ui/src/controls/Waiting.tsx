import { useEffect, useState } from "react";
import { Button } from "./Button";
import css from "./controls.module.css";

const NOTICE_DELAY_SECONDS = 2;

/** After two seconds, shows the elapsed time and a way to cancel. */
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
  return on && seconds >= NOTICE_DELAY_SECONDS ? (
    <span className={css.waiting} role="status">
      {seconds} s <Button onClick={cancel}>Cancel</Button>
    </span>
  ) : null;
}
