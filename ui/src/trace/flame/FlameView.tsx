import { Maximize2 } from "lucide-react";
import {
  useEffect,
  useLayoutEffect,
  useMemo,
  useRef,
  useState,
  type KeyboardEvent,
  type MouseEvent,
} from "react";
import type { TraceSearch } from "../../app/search";
import { Button } from "../../controls/Button";
import { plainText } from "../../controls/plainText";
import { Failure, LoadingBar, Message } from "../../controls/states";
import { ErrorCount, ServiceSquare } from "../../controls/text";
import { contextFor } from "../../styles/canvas";
import { useSize } from "../../styles/useSize";
import { formatCount, formatDuration, formatPercent } from "../../time/format";
import { spanIdOf, type Skeleton } from "../skeleton";
import { rowOfSpan } from "../spanRows";
import { useCalls } from "../useTrace";
import { useTracePalette } from "../useTracePalette";
import type { WaterfallView } from "../waterfall/view";
import { drawFlame, FRAME_HEIGHT } from "./drawFlame";
import { flameOf, framesOf, neighbourOf, type Flame } from "./flame";
import css from "./flame.module.css";

interface FlameViewProps {
  readonly view: WaterfallView;
  readonly search: TraceSearch;
  readonly change: (next: Partial<TraceSearch>, replace: boolean) => void;
}

/** A flame graph: equal calls under the same caller form one frame, whose width is their total time. */
export function FlameView({ view, search, change }: FlameViewProps) {
  const calls = useCalls(view.trace);
  const flame = useMemo(() => calls.data && flameOf(calls.data), [calls.data]);
  if (calls.error) {
    return <Failure what="The flame graph could not be built" query={calls} />;
  }
  if (flame === undefined) {
    return <LoadingBar on />;
  }
  if (flame.total === 0) {
    return <Message title="All spans of this trace have zero duration" />;
  }
  return <Graph view={view} flame={flame} search={search} change={change} />;
}

function Graph({ view, flame, search, change }: FlameViewProps & { readonly flame: Flame }) {
  const { skeleton } = view.trace;
  // Both look through the trace, and the graph is drawn again whenever the pointer moves.
  const focus = useMemo(
    () =>
      search.frame === undefined
        ? -1
        : flame.calls.longest.indexOf(rowOfSpan(skeleton, search.frame)),
    [search.frame, flame, skeleton],
  );
  const [current, setCurrent] = useState(Math.max(0, focus));
  const [pointed, setPointed] = useState(-1);
  const canvas = useRef<HTMLCanvasElement>(null);
  const scroller = useRef<HTMLDivElement>(null);
  const { width, height } = useSize(scroller);
  const [scrollTop, setScrollTop] = useState(0);
  const palette = useTracePalette(skeleton);
  const levels = useMemo(
    () => flame.calls.depth.reduce((most, depth) => Math.max(most, depth), 0) + 1,
    [flame],
  );
  const frames = useMemo(
    () =>
      framesOf(flame, focus, width, {
        first: Math.floor(scrollTop / FRAME_HEIGHT),
        last: Math.ceil((scrollTop + height) / FRAME_HEIGHT),
      }),
    [flame, focus, width, height, scrollTop],
  );
  useLayoutEffect(() => {
    const context = canvas.current && width > 0 && contextFor(canvas.current, width, height);
    if (context) {
      context.clearRect(0, 0, width, height);
      drawFlame(context, { flame, skeleton, frames, current, focus, scrollTop, palette });
    }
  }, [flame, skeleton, frames, current, focus, scrollTop, palette, width, height]);
  // A call that was reached by key comes into view.
  useEffect(() => {
    const top = flame.calls.depth[current] * FRAME_HEIGHT;
    const element = scroller.current;
    if (
      element &&
      (top < element.scrollTop || top + FRAME_HEIGHT > element.scrollTop + element.clientHeight)
    ) {
      element.scrollTop = top - element.clientHeight / 2;
    }
  }, [flame, current]);

  const choose = (call: number) => {
    setCurrent(call);
    view.jumpTo(flame.calls.longest[call]);
  };
  const zoom = (call: number) =>
    change(
      {
        frame: call < 0 ? undefined : spanIdOf(skeleton.columns.spanId, flame.calls.longest[call]),
      },
      false,
    );
  const frameAt = (event: MouseEvent) => {
    const box = event.currentTarget.getBoundingClientRect();
    const level = Math.floor((event.clientY - box.top + scrollTop) / FRAME_HEIGHT);
    const x = event.clientX - box.left;
    return (
      frames.find((one) => one.level === level && x >= one.x && x < one.x + one.width)?.call ?? -1
    );
  };
  const onClick = (event: MouseEvent) => {
    const call = frameAt(event);
    if (call >= 0) {
      choose(call);
      zoom(call === focus ? -1 : call);
    }
  };
  const onKeyDown = (event: KeyboardEvent) => {
    switch (event.key) {
      case "ArrowUp":
      case "ArrowDown":
      case "ArrowLeft":
      case "ArrowRight":
        choose(neighbourOf(flame, current, event.key));
        break;
      case "Enter":
        zoom(current === focus ? -1 : current);
        break;
      case "Escape":
      case "0":
        zoom(-1);
        break;
      default:
        return;
    }
    event.preventDefault();
  };
  return (
    <>
      <div className={css.info} role="status">
        <CallFacts flame={flame} skeleton={skeleton} call={pointed >= 0 ? pointed : current} />
        <span className="grow" />
        {focus >= 0 && (
          <Button variant="ghost" onClick={() => zoom(-1)} title="Show all calls (0)">
            <Maximize2 size={13} aria-hidden="true" />
            All calls
          </Button>
        )}
      </div>
      <div className={css.graph}>
        <canvas ref={canvas} aria-hidden="true" data-frames={frames.length} />
        <div
          ref={scroller}
          tabIndex={0}
          role="application"
          aria-label="Flame graph: arrow keys move to callers, callees and siblings, Enter zooms"
          onScroll={(event) => setScrollTop(event.currentTarget.scrollTop)}
          onClick={onClick}
          onKeyDown={onKeyDown}
          onMouseMove={(event) => setPointed(frameAt(event))}
          onMouseLeave={() => setPointed(-1)}
        >
          <div style={{ height: levels * FRAME_HEIGHT }} />
        </div>
      </div>
    </>
  );
}

/** Totals of the hovered call, or else of the current one. */
function CallFacts({
  flame,
  skeleton,
  call,
}: {
  readonly flame: Flame;
  readonly skeleton: Skeleton;
  readonly call: number;
}) {
  const { calls, width, total } = flame;
  return (
    <>
      <ServiceSquare service={skeleton.services[calls.service[call]]} />
      <span className="text3">{plainText(skeleton.services[calls.service[call]])}</span>
      <b className="cut">{plainText(skeleton.names[calls.name[call]])}</b>
      {calls.spanCount[call] > 1 && <span>×{formatCount(calls.spanCount[call])}</span>}
      <span title="Concurrent spans are summed, so the total can exceed the trace's duration">
        work <b>{formatDuration(width[call])}</b> {formatPercent(width[call], total)}
      </span>
      <span>
        self <b>{formatDuration(calls.self[call])}</b>
      </span>
      <ErrorCount count={calls.errorCount[call]} />
    </>
  );
}
