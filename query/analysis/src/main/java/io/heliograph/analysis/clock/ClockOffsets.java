package io.heliograph.analysis.clock;

import io.heliograph.analysis.host.HostNames;
import io.heliograph.analysis.host.Placement;
import io.heliograph.base.warning.Warning;
import io.heliograph.query.call.Call;
import io.heliograph.query.feature.QueryContext;
import io.heliograph.query.shard.LocalShard;
import io.heliograph.query.shard.ShardCall;
import io.heliograph.query.shard.Shards;
import io.heliograph.query.spancopy.ShardCopySources;
import io.heliograph.storage.aggregate.Aggregation;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.sample.Sample;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.tracestore.SampledSpans;
import io.heliograph.tracestore.TraceStore;
import io.heliograph.tracestore.extract.JoinedSpans;
import io.heliograph.tracestore.extract.NeededSpans;
import io.heliograph.tracestore.search.JoinScan;
import io.heliograph.tracestore.span.TraceId;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** Reads the clock offsets of hosts from the traces of all shards. Thread-safe. */
public final class ClockOffsets {

  /**
   * @param warnings the reasons why the result is incomplete
   */
  record Found(List<CallScan.Calls> calls, List<Warning> warnings, boolean isSampled) {}

  static final ShardCall<CallScan.Request, Found> SCAN =
      ShardCall.of("clocks.calls", CallScan.Request.class, Found.class, ClockOffsets::scan);

  static final long STEP_MIN_NANOS = TimeUnit.SECONDS.toNanos(1);

  private static final int STEPS_DEFAULT = 30;

  private final Shards shards;
  private final HostNames.Reader hosts;

  public ClockOffsets(QueryContext context) {
    this(context.shards(), context.clock());
  }

  public ClockOffsets(Shards shards, InstantSource clock) {
    this.shards = shards;
    this.hosts = new HostNames.Reader(shards, clock);
  }

  /**
   * Reads only some traces. The bounds are as valid as those from all traces, but wider.
   *
   * @param traceIds empty for all
   */
  public HostClocks read(Call call, TimeRange range, String environment, List<TraceId> traceIds) {
    long step = defaultStepNanos(range);
    return read(call, new CallScan.Request(range, step, environment, traceIds, 0));
  }

  static long defaultStepNanos(TimeRange range) {
    long length = range.endUnixNanos() - range.startUnixNanos();
    return Math.max(STEP_MIN_NANOS, Math.ceilDiv(length, STEPS_DEFAULT));
  }

  HostClocks read(Call call, CallScan.Request request) {
    return read(call, request, Optional.empty());
  }

  /**
   * @param requested the names that will be looked up, if they are known
   */
  HostClocks read(Call call, CallScan.Request request, Optional<List<String>> requested) {
    Set<Warning> warnings = new LinkedHashSet<>();
    List<Found> parts = shards.all(call, SCAN, request).values();
    List<CallScan.Calls> calls = parts.stream().flatMap(part -> part.calls.stream()).toList();
    parts.forEach(part -> warnings.addAll(part.warnings));
    Set<Placement> machines = new HashSet<>();
    for (CallScan.Calls one : calls) {
      machines.add(one.key().caller());
      machines.add(one.key().callee());
    }
    HostNames names =
        hosts.read(call, request.range(), machines, requested, request.environment(), warnings);
    boolean isSampled = parts.stream().anyMatch(Found::isSampled);
    return new HostClocks(request, new Found(calls, List.copyOf(warnings), isSampled), names);
  }

  private static Found scan(LocalShard shard, Call call, CallScan.Request request) {
    TraceStore all = ShardCopySources.forScans(shard, call);
    long max = request.spansMax();
    if (max > 0) {
      try (SampledSpans spans =
          all.sample(call.scope(), request.range(), max, Sample.Unit.TRACES, call.budget())) {
        if (!spans.sample().isExact() && spans.sample().size().representedRows() > max) {
          return scan(spans.store(), call, request, true);
        }
      }
    }
    return scan(all, call, request, false);
  }

  private static Found scan(
      TraceStore store, Call call, CallScan.Request request, boolean isSampled) {
    Aggregation<JoinedSpans, CallScan> calls =
        new Aggregation<>(() -> new CallScan(request, call.budget()));
    JoinScan scan =
        request.traceIds().isEmpty()
            ? new JoinScan(request.range(), Filter.ALL, NeededSpans.ALL, CallScan.PROJECTION)
            : JoinScan.ofTraces(request.range(), request.traceIds(), CallScan.PROJECTION);
    List<Warning> warnings = store.join(call.scope(), scan, call.budget(), calls).warnings();
    return new Found(calls.merged().calls(), warnings, isSampled);
  }
}
