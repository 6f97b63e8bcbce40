import { cpus, loadavg } from "node:os";
import { setTimeout } from "node:timers/promises";

const POLL_MILLIS = 5_000;
const TIMEOUT_MILLIS = 15 * 60_000;

/** Waits until the machine is idle, like the server's benchmarks, and returns its load average. */
export async function idleLoad(): Promise<number> {
  const limit = cpus().length / 4;
  for (let waited = 0; waited <= TIMEOUT_MILLIS; waited += POLL_MILLIS) {
    const load = loadavg()[0];
    if (load <= limit) {
      return load;
    }
    console.log(`waiting for an idle machine: load average ${load.toFixed(2)}, limit ${limit}`);
    await setTimeout(POLL_MILLIS);
  }
  throw new Error("the machine is still busy after 15 minutes; stop the other programs");
}
