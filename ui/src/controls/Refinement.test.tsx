// @vitest-environment jsdom
import { QueryClient, QueryClientProvider, useQuery } from "@tanstack/react-query";
import { act, cleanup, fireEvent, render, screen } from "@testing-library/react";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { HttpClient } from "../api/http";
import { getLogHistogram } from "../api/logs";
import { Clock } from "../app/clock";
import { BasedOn, PageStatusProvider } from "../app/pageStatus";
import { ESTIMATED, TRACKING } from "../app/queries";
import { unixNanos } from "../time/units";
import { Figure } from "./Figure";
import { PartialStrip } from "./partial";
// The status bar loads it lazily, which fake timers cannot wait for.
import "./Refinement";
import { StatusBar } from "./StatusBar";

const session = { range: { start: unixNanos(0n), end: unixNanos(100n) }, clock: new Clock() };
vi.mock("../app/session", () => ({ useSession: () => session }));

interface Pending {
  readonly text: string;
  readonly signal: AbortSignal;
  readonly resolve: (response: Response) => void;
}
let pending: Pending[];

beforeEach(() => {
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout", "Date", "performance"] });
  pending = [];
  vi.stubGlobal("fetch", (_: string, { body, signal }: { body: string; signal: AbortSignal }) => {
    const { query, accuracy = "none" } = JSON.parse(body);
    const text = `${query} ${accuracy.replace("ACCURACY_", "")}`;
    return new Promise((resolve, reject) => {
      pending.push({ text, signal, resolve });
      signal.addEventListener("abort", () => reject(signal.reason));
    });
  });
});
afterEach(() => {
  cleanup();
  vi.useRealTimers();
  vi.restoreAllMocks();
  vi.unstubAllGlobals();
});

const EXACT = { total: "1234", statistics: { complete: true } };
const estimate = (exactPercent: number, refinable = true) => ({
  total: "1271",
  totalConfidence: { lower: [1150], upper: [1400] },
  statistics: {
    estimate: { refinable },
    covered: { startUnixNano: String(100 - exactPercent), endUnixNano: "100" },
  },
});

function Total({ query, isExact = false }: { query: string; isExact?: boolean }) {
  const { data, isFetching } = useQuery({
    queryKey: [query],
    queryFn: ({ signal }) =>
      getLogHistogram(new HttpClient(""), { range: session.range, query }, 1, signal),
    meta: isExact ? undefined : ESTIMATED,
  });
  return (
    <BasedOn results={[data]}>
      <p aria-label={query}>
        {isFetching ? "loading" : data && <Figure value={data.total} interval={data.interval} />}
      </p>
    </BasedOn>
  );
}

async function pass(millis: number) {
  // A render starts the next timer, so the time passes in several steps.
  for (const step of [0, 1, millis, 1]) {
    await act(() => vi.advanceTimersByTimeAsync(step));
    await act(() => new Promise((resolve) => setImmediate(resolve)));
  }
}

async function open(content: React.ReactNode) {
  const queries = new QueryClient({
    defaultOptions: { queries: { ...TRACKING, retry: false, staleTime: Infinity } },
  });
  const page = (children: React.ReactNode) => (
    <QueryClientProvider client={queries}>
      <PageStatusProvider>
        <PartialStrip />
        {children}
        <StatusBar />
      </PageStatusProvider>
    </QueryClientProvider>
  );
  const { rerender } = render(page(content));
  await pass(0);
  return async (children: React.ReactNode) => {
    rerender(page(children));
    await pass(0);
  };
}

const running = () => pending.filter((one) => !one.signal.aborted).map((one) => one.text);

/** Responds to a running request, and waits for the next round to start. */
async function respond(text: string, json: object, status = 200) {
  expect(running()).toContain(text);
  const request = pending.findLast((one) => one.text === text)!;
  pending = pending.filter((one) => one !== request);
  request.resolve(new Response(JSON.stringify(json), { status }));
  await pass(0);
  await act(() => vi.dynamicImportSettled());
  await pass(100);
}

async function click(name: string) {
  fireEvent.click(screen.getByRole("button", { name }));
  await pass(100);
}

const status = () => screen.getByRole("contentinfo").textContent;
const totalOf = (query: string) => screen.getByLabelText(query).textContent;
const ROUNDED = "≈\u202f1,300";

/** Opens a page with the estimate `a`, and waits for its first round. */
async function openRefining() {
  const show = await open(<Total query="a" />);
  await respond("a ESTIMATE", estimate(0));
  await pass(2_000);
  expect(running()).toEqual(["a REFINE"]);
  return show;
}

test("an estimate is refined without a loading state until it is exact", async () => {
  await openRefining();
  expect([totalOf("a"), status()]).toEqual([ROUNDED, "EstimatedRefiningStop"]);
  expect(screen.getByTitle("95 % confidence interval: 1,200 to 1,400")).toBeDefined();
  expect(screen.queryByText("Partial results.")).toBeNull();
  await respond("a REFINE", estimate(40));
  expect(screen.getByRole("meter").getAttribute("aria-valuenow")).toBe("40");
  await respond("a REFINE", EXACT);
  expect([totalOf("a"), status(), running()]).toEqual(["1,234", "Complete", []]);
});

test("refinement waits for all first answers, and takes one query at a time in turn", async () => {
  await open([
    <Total key="a" query="a" />,
    <Total key="b" query="b" />,
    <Total key="c" query="c" isExact />,
  ]);
  await respond("a ESTIMATE", estimate(0));
  await respond("b ESTIMATE", estimate(0));
  await pass(5_000);
  expect(running()).toEqual(["c none"]);
  await respond("c none", EXACT);
  expect(running()).toEqual([]);
  await pass(2_000);
  expect(running()).toEqual(["a REFINE"]);
  await respond("a REFINE", estimate(10));
  expect(running()).toEqual(["b REFINE"]);
});

test("a new query, a hidden tab and navigation cancel the round", async () => {
  const show = await openRefining();
  await show([<Total key="a" query="a" />, <Total key="b" query="b" />]);
  expect(running()).toEqual(["b ESTIMATE"]);
  await respond("b ESTIMATE", EXACT);
  for (const isHidden of [true, false]) {
    expect(running()).toEqual(isHidden ? ["a REFINE"] : []);
    vi.spyOn(document, "hidden", "get").mockReturnValue(isHidden);
    fireEvent(document, new Event("visibilitychange"));
    await pass(100);
  }
  expect(running()).toEqual(["a REFINE"]);
  await show(null);
  expect([running(), status()]).toEqual([[], ""]);
});

test("refinement pauses after 30 s, also across automatic refreshes, until the user continues", async () => {
  const show = await openRefining();
  await pass(31_000);
  await show(<Total query="later" />);
  await respond("later ESTIMATE", estimate(10));
  expect([running(), status()]).toEqual([[], "EstimatedPausedContinue to the exact result"]);
  await click("Continue to the exact result");
  await pass(60_000);
  await respond("later REFINE", estimate(20));
  expect(running()).toEqual(["later REFINE"]);
  await click("Stop");
  expect(running()).toEqual([]);
});

test("the exact query runs only on request, and delays automatic refreshes", async () => {
  await open(<Total query="a" />);
  await respond("a ESTIMATE", estimate(0, false));
  await pass(5_000);
  expect(running()).toEqual([]);
  await click("Run the exact query");
  const reading = session.clock.read();
  session.clock.tick();
  expect(session.clock.read()).toBe(reading);
  await respond("a UNSPECIFIED", EXACT);
  session.clock.tick();
  expect(session.clock.read()).not.toBe(reading);
  expect([totalOf("a"), status()]).toEqual(["1,234", "Complete"]);
});

test("a refinement without progress ends, and offers the exact query", async () => {
  await openRefining();
  for (let round = 0; round < 3; round++) {
    await respond("a REFINE", estimate(0));
  }
  expect([running(), status()]).toEqual([[], "EstimatedRun the exact query"]);
});

test.each([
  [503, { error: { message: "overloaded" } }],
  [200, { total: "7", statistics: { warnings: ["overloaded"] } }],
])("a failed or truncated refinement keeps the estimate: %i", async (code, json) => {
  await openRefining();
  await respond("a REFINE", json, code);
  expect([totalOf("a"), running()]).toEqual([ROUNDED, []]);
  expect(status()).toBe(
    "EstimatedThe estimate is kept, because refining it failed: overloadedRetry",
  );
  await click("Retry");
  await respond("a REFINE", EXACT);
  expect(status()).toBe("Complete");
});

test("a reduced sample is named in the status bar, and opens no strip", async () => {
  await open(<Total query="a" />);
  const { statistics, ...rest } = estimate(0, false);
  await respond("a ESTIMATE", {
    ...rest,
    statistics: {
      ...statistics,
      warnings: ["the sample was reduced"],
      warningKinds: { "the sample was reduced": "WARNING_KIND_SAMPLE_REDUCED" },
    },
  });
  expect(status()).toBe("Estimated from a reduced sampleRun the exact query");
  expect(screen.queryByText(/because of load/)).toBeNull();
});
