package io.heliograph.analysis.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.heliograph.analysis.AnalysisFixture;
import io.heliograph.api.v1.CorrectStateRequest;
import io.heliograph.api.v1.ListStatesRequest;
import io.heliograph.api.v1.StateCorrection;
import io.heliograph.api.v1.StateServiceGrpc;
import io.heliograph.api.v1.SubjectState;
import io.heliograph.base.file.CapacityExceededException;
import io.heliograph.base.process.MemoryBudget;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.ingestlog.Signal;
import io.heliograph.query.QueryFixture;
import io.heliograph.query.QueryService;
import io.heliograph.query.ShardedFixture;
import io.heliograph.query.Telemetry;
import io.heliograph.query.call.Call;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.budget.SearchBudgetExceededException;
import io.heliograph.testkit.Rounds;
import io.opentelemetry.proto.trace.v1.Span;
import io.opentelemetry.proto.trace.v1.TracesData;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * States do not depend on the memory. Each service has 20 operations, and a namesake. The long form
 * has 8,000 operations, and the memory that the check has on a server with 2 GiB.
 */
@Tag("slow")
class ManyOperationsTest {

  private static final long MINUTE = WorkSteps.MINUTE;
  private static final int MINUTES = 28 * 60;
  private static final long NOW = Telemetry.START_UNIX_NANOS + MINUTES * MINUTE;
  private static final int SERVICES = Rounds.of(22, 400);
  private static final long MEMORY_BYTES = (93L << 20) * SERVICES / 400;

  private ShardedFixture cluster;
  private int traces;

  @BeforeEach
  void fill(@TempDir Path directory) {
    cluster = AnalysisFixture.cluster(directory, 2);
    cluster.advance(Duration.ofMinutes(MINUTES));
    cluster.front().server.detection.now = Instant.EPOCH.plusNanos(NOW);
    // One round for each step that states read.
    for (int age = MINUTES; age > 0; age -= age > 240 ? 60 : age > 15 ? 5 : 1) {
      for (int service = 0; service < SERVICES; service++) {
        cluster.send(service % 2, Signal.TRACES, QueryFixture.TENANT, spans(service, age));
      }
      cluster.tick();
    }
    cluster.checkpoint();
    cluster.forEachServer(AnalysisFixture::rollUp);
  }

  /** Every third service has failed for ten minutes. */
  private TracesData spans(int service, int ageMinutes) {
    TracesData.Builder data = TracesData.newBuilder();
    var spans =
        data.addResourceSpansBuilder()
            .setResource(
                Telemetry.resource("service-" + service / 2).toBuilder()
                    .addAttributes(Telemetry.text("service.namespace", "team-" + service % 2)))
            .addScopeSpansBuilder();
    long start = NOW - ageMinutes * MINUTE + MINUTE * 9 / 10;
    for (int i = 0; i < 40; i++) {
      spans
          .addSpansBuilder()
          .setTraceId(Telemetry.traceId(++traces))
          .setSpanId(ByteString.copyFromUtf8("12345678"))
          .setName("operation-" + i / 2)
          .setKind(Span.SpanKind.SPAN_KIND_SERVER)
          .setStartTimeUnixNano(start)
          .setEndTimeUnixNano(start + (i % 2 == 0 ? 10_000_000 : 160_000_000))
          .getStatusBuilder()
          .setCodeValue(service % 3 == 0 && ageMinutes <= 10 ? 2 : 0);
    }
    return data.build();
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  private static SearchBudget.Limits limits(long memoryBytes) {
    return new SearchBudget.Limits(Duration.ofMinutes(10), Long.MAX_VALUE, memoryBytes);
  }

  private WorkStates.Abnormal check(long memoryBytes) {
    return check(memoryBytes, () -> 0);
  }

  private WorkStates.Abnormal check(long memoryBytes, LongSupplier nanoTime) {
    QueryFixture front = cluster.front();
    WorkStates states =
        new WorkStates(
            front.shards(),
            front.documents(),
            front::change,
            front.server.detection,
            new WorkHistories());
    try (SearchBudget budget =
        new SearchBudget(limits(memoryBytes), new MemoryBudget(memoryBytes), nanoTime)) {
      WorkStates.Abnormal found =
          states.abnormal(new Call(TenantScope.all(QueryFixture.TENANT), budget), NOW);
      assertThat(budget.exceeded()).isEmpty();
      return found;
    }
  }

  private List<SubjectState> list(long memoryBytes) {
    try (QueryService service = cluster.front().open(limits(memoryBytes))) {
      return StateServiceGrpc.newBlockingStub(service.channel())
          .listStates(ListStatesRequest.getDefaultInstance())
          .getStatesList();
    }
  }

  @Test
  void services_that_do_not_fit_together_have_the_same_states() {
    // Shards return a corrected operation for the services of all batches.
    CorrectStateRequest.Builder request = CorrectStateRequest.newBuilder();
    request
        .getCorrectionBuilder()
        .setService("service-1")
        .setOperation("operation-1")
        .setTreatment(StateCorrection.Treatment.TREATMENT_WORK);
    var _ =
        cluster
            .front()
            .stub(StateServiceGrpc.StateServiceBlockingStub.class)
            .correctState(request.build());

    WorkStates.Abnormal batched = check(MEMORY_BYTES);

    assertThat(batched.isComplete()).isTrue();
    assertThat(batched.activeCount()).isEqualTo(SERVICES);
    // The operations are periodic, so each is a job with a state of its own.
    assertThat(batched.states())
        .hasSize(20 * Math.ceilDiv(SERVICES, 3))
        .containsExactlyInAnyOrderElementsOf(check(Long.MAX_VALUE).states());
    assertThat(list(MEMORY_BYTES)).hasSize(SERVICES).isEqualTo(list(Long.MAX_VALUE));
    assertThatThrownBy(() -> check(10_000)).isInstanceOf(CapacityExceededException.class);
    AtomicLong clock = new AtomicLong();
    assertThatThrownBy(() -> check(MEMORY_BYTES, () -> clock.addAndGet(60 * MINUTE)))
        .as("no batch begins after the time limit")
        .isInstanceOf(SearchBudgetExceededException.class);
  }
}
