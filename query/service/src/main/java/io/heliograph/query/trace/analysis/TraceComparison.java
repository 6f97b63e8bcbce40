package io.heliograph.query.trace.analysis;

import io.heliograph.api.v1.CompareTracesResponse;
import io.heliograph.api.v1.TraceCohort;
import io.heliograph.base.warning.Warning;
import io.heliograph.query.call.ApiConversions;
import io.heliograph.query.call.Call;
import io.heliograph.query.spans.Traces;
import io.heliograph.storage.budget.Reservation;
import io.heliograph.tracestore.read.ReadOutcome;
import io.heliograph.tracestore.read.StoredTree;
import io.heliograph.tracestore.span.TraceId;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Compares a trace with others, which are read one after the other. Confined to the call's thread.
 */
public final class TraceComparison {

  private final Traces traces;
  private final Call call;
  private final TraceId traceId;
  private final MergedCallTree calls = new MergedCallTree();
  private final Reservation memory;
  private final Set<Warning> warnings = new LinkedHashSet<>();

  public TraceComparison(Traces traces, Call call, TraceId traceId) {
    this.traces = traces;
    this.call = call;
    this.traceId = traceId;
    this.memory = new Reservation(call.budget());
  }

  /**
   * Compares with one other trace.
   *
   * @throws io.grpc.StatusRuntimeException NOT_FOUND if either trace does not exist
   */
  public CompareTracesResponse with(TraceId other) {
    List<TraceId> missing = new ArrayList<>(List.of(traceId, other));
    ReadOutcome outcome =
        traces.trees(
            call,
            List.copyOf(missing),
            trace -> {
              boolean isFirst = missing.size() == 2 && trace.traceId().equals(traceId);
              missing.remove(trace.traceId());
              add(trace, isFirst);
            });
    if (!missing.isEmpty() && outcome.isComplete()) {
      throw ReadTree.notFound(missing.getFirst());
    }
    warnings.addAll(outcome.warnings());
    return response();
  }

  /**
   * Compares with a cohort of traces.
   *
   * @throws io.grpc.StatusRuntimeException NOT_FOUND if the trace does not exist
   */
  public CompareTracesResponse with(TraceCohort cohortRequest) {
    ReadTree read = ReadTree.of(traces, call, traceId);
    warnings.addAll(read.outcome().warnings());
    read.tree()
        .ifPresent(trace -> {
          add(trace, true);
          Cohort cohort = Cohort.find(traces, call, trace, cohortRequest);
          warnings.addAll(cohort.warnings());
          ReadOutcome outcome = traces.trees(call, cohort.traceIds(), other -> add(other, false));
          warnings.addAll(outcome.warnings());
        });
    return response();
  }

  private void add(StoredTree trace, boolean isCompared) {
    memory.growTo((long) MergedCallTree.SPAN_BYTES * trace.tree().rowCount());
    if (isCompared) {
      calls.addTrace(trace);
    } else {
      calls.addOther(trace);
    }
  }

  private CompareTracesResponse response() {
    if (calls.isCut()) {
      warnings.add(
          Warning.other("calls beyond the first " + MergedCallTree.CALLS_MAX + " were omitted"));
    }
    return CompareTracesResponse.newBuilder()
        .addAllCalls(calls.inOrder())
        .setTraceCount(calls.otherCount())
        .setStatistics(ApiConversions.statistics(List.copyOf(warnings), call.budget().statistics()))
        .build();
  }
}
