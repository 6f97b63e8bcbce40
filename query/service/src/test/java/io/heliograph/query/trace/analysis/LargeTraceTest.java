package io.heliograph.query.trace.analysis;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.api.v1.ComparedCall;
import io.heliograph.api.v1.GetCriticalPathResponse;
import io.heliograph.api.v1.PathSegment;
import io.heliograph.api.v1.PathShare;
import io.heliograph.base.process.MemoryBudget;
import io.heliograph.base.warning.Warning;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.tracestore.read.StoredTree;
import io.heliograph.tracestore.tree.CriticalPath;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Responses report when a trace is too large to be returned in full. */
class LargeTraceTest {

  private static final int GRPC_MESSAGE_MAX = 4 << 20;

  @Test
  void path_ofMoreSegmentsThanAMessageHolds_isCutAtItsEnd() {
    int children = PathParts.SEGMENTS_MAX;
    StoredTree trace = TestTrees.fan(children, 1);
    GetCriticalPathResponse.Builder response = GetCriticalPathResponse.newBuilder();
    try (SearchBudget budget =
        SearchBudget.unlimited(new MemoryBudget(1 << 20), System::nanoTime)) {
      PathParts parts = new PathParts(trace, budget);
      CriticalPath.walk(trace.tree(), parts);

      assertThat(parts.addTo(response))
          .containsExactly(
              Warning.other("the last " + children + " segments of the path were omitted"));
    }
    assertThat(response.getSegmentsList())
        .hasSize(PathParts.SEGMENTS_MAX)
        .first()
        .returns(0L, PathSegment::getStartUnixNano);
    assertThat(response.getSharesList())
        .extracting(PathShare::getNanos)
        .containsExactly(3L * children);
    assertThat(response.build().getSerializedSize()).isLessThan(GRPC_MESSAGE_MAX);
  }

  @Test
  void calls_beyondTheFirst_areOmitted() {
    MergedCallTree calls = new MergedCallTree();
    calls.addTrace(TestTrees.fan(2 * MergedCallTree.CALLS_MAX, 2 * MergedCallTree.CALLS_MAX));
    assertThat(calls.isCut()).isTrue();
    List<ComparedCall> shown = calls.inOrder();
    assertThat(shown).hasSize(MergedCallTree.CALLS_MAX);
    assertThat(shown.getLast().getName()).isEqualTo("operation " + (MergedCallTree.CALLS_MAX - 1));
  }
}
