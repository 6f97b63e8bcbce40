package io.heliograph.query;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status;
import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.ClientResponseObserver;
import io.heliograph.api.v1.AdminServiceGrpc.AdminServiceBlockingStub;
import io.heliograph.api.v1.AdminServiceGrpc.AdminServiceStub;
import io.heliograph.api.v1.ExportSelection;
import io.heliograph.api.v1.ExportServiceGrpc.ExportServiceBlockingStub;
import io.heliograph.api.v1.ExportSignal;
import io.heliograph.api.v1.FlushRequest;
import io.heliograph.api.v1.GetStatusRequest;
import io.heliograph.api.v1.GetWatermarkRequest;
import io.heliograph.api.v1.GetWatermarkResponse;
import io.heliograph.api.v1.IngestEvent;
import io.heliograph.api.v1.PlanExportRequest;
import io.heliograph.api.v1.SearchTracesRequest;
import io.heliograph.api.v1.SearchTracesResponse;
import io.heliograph.api.v1.ShardOffset;
import io.heliograph.api.v1.TraceServiceGrpc.TraceServiceBlockingStub;
import io.heliograph.api.v1.WatchIngestRequest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Rules for every call (headers, timeouts, client disconnects), and the admin calls. */
@Timeout(60)
class CallRulesTest {

  private static final Duration REQUEST_TIMEOUT = Duration.ofMillis(500);

  @TempDir Path directory;

  private QueryFixture fixture;

  @BeforeEach
  void open() {
    fixture = new QueryFixture(directory, REQUEST_TIMEOUT, (channel, builder) -> {});
    Telemetry.send(fixture);
  }

  @AfterEach
  void close() {
    fixture.close();
  }

  @Test
  void invalid_header_is_rejected_by_name() {
    SearchTracesRequest request = SearchTracesRequest.getDefaultInstance();

    Failures.rejected(
        () ->
            fixture
                .stub(TraceServiceBlockingStub.class, "x-scope-orgid", "a/b")
                .searchTraces(request),
        "x-scope-orgid",
        "1 to 64 letters, digits or");
    Failures.rejected(
        () ->
            fixture
                .stub(TraceServiceBlockingStub.class, "x-heliograph-consistency", "weak")
                .searchTraces(request),
        "x-heliograph-consistency",
        "strong or default");
  }

  @Test
  void strong_read_waits_for_the_stores_or_fails() {
    TraceServiceBlockingStub strong =
        fixture.stub(TraceServiceBlockingStub.class, "x-heliograph-consistency", "strong");

    assertThat(strong.searchTraces(SearchTracesRequest.getDefaultInstance()).getTracesList())
        .isNotEmpty();
    fixture.server.isCaughtUp = false;
    assertThat(
            Failures.failure(
                () -> strong.searchTraces(SearchTracesRequest.getDefaultInstance()),
                Status.Code.UNAVAILABLE))
        .hasMessageContaining("strong read");
  }

  @Test
  void running_deletion_fails_strong_reads_and_exports_and_is_named() {
    SearchTracesRequest all = SearchTracesRequest.getDefaultInstance();
    TraceServiceBlockingStub strong =
        fixture.stub(TraceServiceBlockingStub.class, "x-heliograph-consistency", "strong");
    ExportSelection.Builder logs =
        ExportSelection.newBuilder().setSignal(ExportSignal.EXPORT_SIGNAL_LOGS);
    fixture.server.isDeleting = true;

    for (ThrowingCallable call :
        List.<ThrowingCallable>of(
            () -> strong.searchTraces(all),
            () -> planExport(logs),
            () -> planExport(logs.clone().addPosition(ShardOffset.newBuilder().setOffset(6))))) {
      assertThat(Failures.failure(call, Status.Code.UNAVAILABLE))
          .hasMessageContaining("a deletion is still running");
    }
    assertThat(fixture.stub(TraceServiceBlockingStub.class).searchTraces(all).getTracesList())
        .isNotEmpty();
  }

  private void planExport(ExportSelection.Builder selection) {
    var _ =
        fixture
            .stub(ExportServiceBlockingStub.class)
            .planExport(PlanExportRequest.newBuilder().setSelection(selection).build());
  }

  @Test
  void deletions_get_the_time_that_the_stores_have_left() throws InterruptedException {
    Duration timeout = Duration.ofHours(1);

    fixture.server.requireStrong("shop", Optional.empty(), timeout);
    assertThat(fixture.server.deletionTimeout).isPositive().isLessThan(timeout);

    fixture.server.requireStrong("shop", Optional.empty(), Duration.ZERO);
    assertThat(fixture.server.deletionTimeout).isZero();
  }

  @Test
  void strong_reads_that_wait_for_the_log_block_no_other_read() throws InterruptedException {
    int reads = 100;
    SearchTracesRequest all = SearchTracesRequest.getDefaultInstance();
    TraceServiceBlockingStub strong =
        fixture.stub(TraceServiceBlockingStub.class, "x-heliograph-consistency", "strong");
    fixture.server.logResponseLatch = new CountDownLatch(1);
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      try {
        for (int i = 0; i < reads; i++) {
          threads.execute(() -> strong.searchTraces(all));
        }
        assertThat(fixture.server.strongReads.tryAcquire(reads, 30, TimeUnit.SECONDS)).isTrue();

        assertThat(fixture.stub(TraceServiceBlockingStub.class).searchTraces(all).getTracesList())
            .isNotEmpty();
      } finally {
        fixture.server.logResponseLatch.countDown();
      }
    }
  }

  @Test
  void strong_status_waits_for_the_stores_as_searches_do() {
    AdminServiceBlockingStub strong =
        fixture.stub(AdminServiceBlockingStub.class, "x-heliograph-consistency", "strong");

    assertThat(strong.getStatus(GetStatusRequest.getDefaultInstance()).getVersion()).isNotEmpty();
    fixture.server.isCaughtUp = false;
    assertThat(
            Failures.failure(
                () -> strong.getStatus(GetStatusRequest.getDefaultInstance()),
                Status.Code.UNAVAILABLE))
        .hasMessageContaining("strong read");
    assertThat(
            fixture
                .stub(AdminServiceBlockingStub.class)
                .getStatus(GetStatusRequest.getDefaultInstance())
                .getVersion())
        .isNotEmpty();
  }

  @Test
  void search_that_times_out_returns_partial_results() {
    fixture.nanosPerLook.set(QueryFixture.TIMEOUT.toNanos() / 3);

    SearchTracesResponse response =
        fixture
            .stub(TraceServiceBlockingStub.class)
            .searchTraces(SearchTracesRequest.getDefaultInstance());

    assertThat(response.getStatistics().getComplete()).isFalse();
    assertThat(response.getStatistics().getWarnings(0)).contains("search time limit exceeded");
  }

  @Test
  void subscription_outlives_the_request_timeout() throws InterruptedException {
    Events events = new Events();
    fixture
        .stub(AdminServiceStub.class)
        .watchIngest(WatchIngestRequest.getDefaultInstance(), events);

    assertThat(events.ended.poll(2 * REQUEST_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)).isNull();
    fixture.server.events.add(IngestEvent.newBuilder().setOutcome("ok").build());
    assertThat(events.received.take().getOutcome()).isEqualTo("ok");
    assertThat(fixture.server.recentWanted).isEqualTo(100);
    events.call.join().cancel("enough", null);
  }

  @Test
  void subscription_ends_with_its_client() throws InterruptedException {
    Events events = new Events();
    fixture
        .stub(AdminServiceStub.class)
        .watchIngest(WatchIngestRequest.getDefaultInstance(), events);
    fixture.server.events.add(IngestEvent.getDefaultInstance());
    events.received.take();

    events.call.join().cancel("enough", null);

    assertThat(fixture.server.subscriptionClosed.await(30, TimeUnit.SECONDS)).isTrue();
  }

  @Test
  void admin_calls_describe_the_server() {
    AdminServiceBlockingStub admin = fixture.stub(AdminServiceBlockingStub.class);

    assertThat(admin.getStatus(GetStatusRequest.getDefaultInstance()).getVersion())
        .isEqualTo("test of default");
    GetWatermarkResponse watermark = admin.getWatermark(GetWatermarkRequest.getDefaultInstance());
    assertThat(watermark.getAcknowledged(0).getOffset()).isEqualTo(7);
    assertThat(watermark.getStores(0).getApplied(0).getOffset()).isEqualTo(6);
    assertThat(watermark.getStores(0).getCheckpointed(0).getOffset()).isEqualTo(5);
    assertThat(admin.flush(FlushRequest.getDefaultInstance())).isNotNull();
    fixture.server.isCaughtUp = false;
    Failures.failure(
        () -> admin.flush(FlushRequest.getDefaultInstance()), Status.Code.DEADLINE_EXCEEDED);
  }

  private static final class Events
      implements ClientResponseObserver<WatchIngestRequest, IngestEvent> {

    final BlockingQueue<IngestEvent> received = new LinkedBlockingQueue<>();
    final BlockingQueue<Object> ended = new LinkedBlockingQueue<>();
    final CompletableFuture<ClientCallStreamObserver<WatchIngestRequest>> call =
        new CompletableFuture<>();

    @Override
    public void beforeStart(ClientCallStreamObserver<WatchIngestRequest> stream) {
      call.complete(stream);
    }

    @Override
    public void onNext(IngestEvent event) {
      received.add(event);
    }

    @Override
    public void onError(Throwable error) {
      ended.add(error);
    }

    @Override
    public void onCompleted() {
      ended.add("completed");
    }
  }
}
