package io.heliograph.analysis.clock;

import io.grpc.BindableService;
import io.grpc.ServerServiceDefinition;
import io.heliograph.api.v1.Accuracy;
import io.heliograph.api.v1.ClockOffset;
import io.heliograph.api.v1.ClockServiceGrpc;
import io.heliograph.api.v1.ListClockOffsetsRequest;
import io.heliograph.api.v1.ListClockOffsetsResponse;
import io.heliograph.query.call.ApiConversions;
import io.heliograph.query.call.ApiErrors;
import io.heliograph.query.call.Call;
import io.heliograph.query.call.Rpcs;
import io.heliograph.query.feature.QueryContext;
import io.heliograph.query.feature.QueryFeature;
import io.heliograph.storage.search.TimeRange;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Implements {@code ClockService}. Thread-safe. */
public final class ClockApi implements BindableService {

  private static final int PAIRS_DEFAULT = 200;
  private static final int PAIRS_MAX = 10_000;
  private static final int STEPS_MAX = 11_000;
  private static final long SAMPLE_SPANS = 300_000;
  private static final long RANGE_DEFAULT_NANOS = TimeUnit.MINUTES.toNanos(15);

  private final QueryContext context;
  private final ClockOffsets offsets;

  private ClockApi(QueryContext context) {
    this.context = context;
    this.offsets = new ClockOffsets(context);
  }

  public static QueryFeature feature() {
    return new QueryFeature(ClockApi::new, () -> List.of(ClockOffsets.SCAN));
  }

  @Override
  public ServerServiceDefinition bindService() {
    return new Rpcs(context.calls(), ClockServiceGrpc.getServiceDescriptor())
        .unary(ClockServiceGrpc.getListClockOffsetsMethod(), this::list)
        .build();
  }

  private ListClockOffsetsResponse list(Call call, ListClockOffsetsRequest request) {
    int limit = ApiErrors.limit("limit", request.getLimit(), PAIRS_DEFAULT, PAIRS_MAX);
    if (request.getHost().isEmpty() && !request.getPeer().isEmpty()) {
      throw ApiErrors.invalid("host", "empty, but peer is set (expected: the name of a host)");
    }
    TimeRange range = range(request.getRange());
    long step = stepNanos(request.getStepNanos(), range);
    long spansMax = request.getAccuracy() == Accuracy.ACCURACY_UNSPECIFIED ? 0 : SAMPLE_SPANS;
    var scan = new CallScan.Request(range, step, request.getEnvironment(), List.of(), spansMax);
    HostClocks clocks =
        offsets.read(call, scan, Optional.of(List.of(request.getHost(), request.getPeer())));
    List<HostClocks.Pair> pairs = clocks.pairs(request.getHost(), request.getPeer());
    List<ClockOffset> found =
        request.getPeer().isEmpty()
            ? clocks.worst(pairs, limit)
            : List.of(clocks.withWindows(request.getHost(), request.getPeer()));
    var statistics = ApiConversions.statistics(clocks.warnings(), call.budget().statistics());
    return ListClockOffsetsResponse.newBuilder()
        .addAllOffsets(
            found.stream()
                .map(one -> request.getWithWindows() ? one : one.toBuilder().clearWindows().build())
                .toList())
        .setTotalCount(request.getPeer().isEmpty() ? pairs.size() : 1)
        .setCallsWithoutHost(clocks.callsWithoutHost())
        .setStatistics(ApiConversions.sampledIf(clocks.isSampled(), statistics))
        .build();
  }

  private TimeRange range(io.heliograph.api.v1.TimeRange given) {
    TimeRange checked = ApiConversions.range(given, "range");
    long end =
        given.getEndUnixNano() == 0
            ? TimeUnit.MILLISECONDS.toNanos(context.clock().millis())
            : checked.endUnixNanos();
    long start =
        given.getStartUnixNano() == 0 ? end - RANGE_DEFAULT_NANOS : checked.startUnixNanos();
    return new TimeRange(Math.clamp(start, 1, end), end);
  }

  private static long stepNanos(long given, TimeRange range) {
    if (given == 0) {
      return ClockOffsets.defaultStepNanos(range);
    }
    long length = range.endUnixNanos() - range.startUnixNanos();
    long least = Math.max(ClockOffsets.STEP_MIN_NANOS, Math.ceilDiv(length, STEPS_MAX));
    if (given < least) {
      throw ApiErrors.invalid(
          "step_nanos",
          "%s (expected: at least %d for this range)"
              .formatted(Long.toUnsignedString(given), least));
    }
    return given;
  }
}
