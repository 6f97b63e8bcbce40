// Everything that says whether the UI is right, in the order of what is cheap: types, lint, units, build, budget, browser.
// With --built, dist is up to date. With --quick, the run ends after the unit tests.
import { spawnSync } from "node:child_process";

const vitest = (project) => [
  "npx",
  "vitest",
  "run",
  "--project",
  project,
  "--reporter=default",
  "--reporter=junit",
  `--outputFile.junit=test-output/${project}.xml`,
];

const BUILD = ["npm", "run", "--silent", "build", "--", "--logLevel", "warn"];

const QUICK_STEPS = [
  ["npm", "run", "--silent", "typecheck"],
  ["npm", "run", "--silent", "lint"],
  vitest("unit"),
];

const ALL_STEPS = [
  ...QUICK_STEPS,
  ...(process.argv.includes("--built") ? [] : [BUILD]),
  ["node", "scripts/budget.mjs"],
  vitest("browser"),
];

for (const [command, ...args] of process.argv.includes("--quick") ? QUICK_STEPS : ALL_STEPS) {
  const { status } = spawnSync(command, args, { stdio: "inherit" });
  if (status !== 0) {
    console.error(`ui test: failed in: ${[command, ...args].join(" ")}`);
    process.exit(status ?? 1);
  }
}
console.log("ui test: all steps passed");
