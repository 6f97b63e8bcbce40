// Runs all checks of the UI: types, lint, unit tests, build, size budget and browser tests.
//   --quick     stop after the unit tests
//   --built     dist is up to date
//   --coverage  write the unit tests' coverage to test-output/coverage
import { spawn } from "node:child_process";
import { once } from "node:events";

const has = (option) => process.argv.includes(option);
const npmRun = (script, ...args) => ["npm", "run", "--silent", script, "--", ...args];
const vitest = (project, ...args) =>
  npmRun(
    `test:${project}`,
    "--reporter=default",
    "--reporter=junit",
    `--outputFile.junit=test-output/${project}.xml`,
    ...args,
  );

await runAll(npmRun("generate"));
await runAll(
  npmRun("typecheck"),
  npmRun("lint"),
  vitest("unit", ...(has("--coverage") ? ["--coverage"] : [])),
);
if (!has("--quick")) {
  if (!has("--built")) {
    await runAll(npmRun("build", "--logLevel", "warn"));
  }
  await runAll(["node", "scripts/budget.mjs"], vitest("browser"));
}
console.log("ui test: all steps passed");

/** Runs commands in parallel. If one fails, exits after all have ended. */
async function runAll(...commands) {
  const exits = await Promise.all(
    commands.map(([program, ...args]) => once(spawn(program, args, { stdio: "inherit" }), "exit")),
  );
  const failed = commands.filter((_, index) => exits[index][0] !== 0);
  if (failed.length > 0) {
    failed.forEach((command) => console.error(`ui test: failed in: ${command.join(" ")}`));
    process.exit(1);
  }
}
