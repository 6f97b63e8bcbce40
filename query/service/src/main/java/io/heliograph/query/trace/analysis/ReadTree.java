package io.heliograph.query.trace.analysis;

import io.heliograph.query.call.ApiErrors;
import io.heliograph.query.call.Call;
import io.heliograph.query.spans.Traces;
import io.heliograph.tracestore.read.ReadOutcome;
import io.heliograph.tracestore.read.StoredTree;
import io.heliograph.tracestore.span.TraceId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The tree of the requested trace.
 *
 * @param tree empty if the read was incomplete, such as when the budget was exhausted
 */
record ReadTree(Optional<StoredTree> tree, ReadOutcome outcome) {

  /**
   * Reads a trace.
   *
   * @throws io.grpc.StatusRuntimeException NOT_FOUND if the trace does not exist
   */
  static ReadTree of(Traces traces, Call call, TraceId traceId) {
    List<StoredTree> found = new ArrayList<>(1);
    ReadOutcome outcome = traces.trees(call, List.of(traceId), found::add);
    if (found.isEmpty() && outcome.isComplete()) {
      throw notFound(traceId);
    }
    return new ReadTree(found.stream().findFirst(), outcome);
  }

  static RuntimeException notFound(TraceId traceId) {
    return ApiErrors.notFound("no trace " + traceId);
  }
}
