package io.heliograph.analysis.clock;

import io.heliograph.analysis.clock.HostClocks.Pair;
import io.heliograph.base.warning.Warning;
import io.heliograph.promql.evaluation.EvaluationSteps;
import io.heliograph.promql.series.Labels;
import io.heliograph.query.alert.ValueSeries;
import io.heliograph.query.call.ApiErrors;
import io.heliograph.query.call.Call;
import io.heliograph.storage.search.TimeRange;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The values of a rule on clocks: how far apart they were at least, in seconds. Thread-safe. */
public final class ClockAlerts {

  private static final Pattern EXPRESSION =
      Pattern.compile("\\*|([\\w.:-]+)(?:\\s*,\\s*([\\w.:-]+))?", Pattern.UNICODE_CHARACTER_CLASS);

  /** A rule's window has several steps, so that drift is not taken for a contradiction. */
  private static final int WINDOW_STEPS = 6;

  private final ClockOffsets offsets;
  private final String host;
  private final String peer;

  /**
   * @param expression {@code *}, a host, or two hosts with a comma between them
   * @throws io.grpc.StatusRuntimeException INVALID_ARGUMENT if it is none of these
   */
  public ClockAlerts(ClockOffsets offsets, String expression) {
    Matcher names = EXPRESSION.matcher(expression.strip());
    if (!names.matches()) {
      throw ApiErrors.invalid(
          "expression",
          "'%s' (expected: *, a host, or two hosts with a comma between them)"
              .formatted(expression));
    }
    this.offsets = offsets;
    this.host = names.group(1) == null ? "" : names.group(1);
    this.peer = names.group(2) == null ? "" : names.group(2);
  }

  /**
   * One series per pair of hosts that call each other. It has values only where the clocks
   * disagree.
   *
   * @param ends each value covers the window before its time, rounded up to whole steps
   * @param warnings receives the reasons why the result is incomplete
   */
  public List<ValueSeries> values(
      Call call, EvaluationSteps ends, long windowMillis, Collection<Warning> warnings) {
    long window = TimeUnit.MILLISECONDS.toNanos(windowMillis);
    long spacing = ends.count() == 1 ? window : TimeUnit.MILLISECONDS.toNanos(ends.interval());
    int stepsPerSpacing = (int) Math.ceilDiv(spacing * WINDOW_STEPS, window);
    long step = spacing / stepsPerSpacing;
    int stepsPerWindow = (int) Math.ceilDiv(window - WINDOW_STEPS, step);
    long start = TimeUnit.MILLISECONDS.toNanos(ends.start()) - stepsPerWindow * step;
    TimeRange range = new TimeRange(start, TimeUnit.MILLISECONDS.toNanos(ends.end()));
    HostClocks clocks =
        offsets.read(call, new CallScan.Request(range, step, ""), Optional.of(List.of(host, peer)));
    warnings.addAll(clocks.warnings());
    List<ValueSeries> series = new ArrayList<>();
    for (Pair pair : clocks.pairs(host, peer)) {
      call.budget().checkTime();
      call.budget().reserve((long) (Long.BYTES + Double.BYTES) * ends.count());
      NavigableMap<Integer, Evidence> steps = clocks.steps(pair);
      double[] values = new double[ends.count()];
      for (int i = 0; i < values.length; i++) {
        int first = i * stepsPerSpacing;
        values[i] = seconds(steps.subMap(first, first + stepsPerWindow));
      }
      series.add(ValueSeries.of(labels(pair), ends, values));
    }
    return series;
  }

  private static double seconds(SortedMap<Integer, Evidence> steps) {
    long nanos = steps.isEmpty() ? 0 : OffsetHistory.of(steps).disagreementNanos();
    return nanos == 0 ? Double.NaN : nanos / 1e9;
  }

  private static Labels labels(Pair pair) {
    return Labels.of(Map.of("host", pair.host().name(), "peer", pair.peer().name()))
        .with("host_cluster", pair.host().cluster())
        .with("peer_cluster", pair.peer().cluster());
  }
}
