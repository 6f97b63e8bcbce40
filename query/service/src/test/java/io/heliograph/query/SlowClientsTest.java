package io.heliograph.query;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.heliograph.api.v1.GetTraceRequest;
import io.heliograph.api.v1.GetTraceResponse;
import io.heliograph.api.v1.LogServiceGrpc;
import io.heliograph.api.v1.SearchLogsRequest;
import io.heliograph.api.v1.SearchLogsResponse;
import io.heliograph.api.v1.TailLogsRequest;
import io.heliograph.api.v1.TailLogsResponse;
import io.heliograph.api.v1.TraceServiceGrpc;
import io.heliograph.base.process.MemoryBudget;
import io.heliograph.ingestlog.Signal;
import io.opentelemetry.proto.common.v1.AnyValue;
import io.opentelemetry.proto.logs.v1.LogRecord;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Clients that stop reading, and responses while a tenant is short of memory. */
@Timeout(60)
class SlowClientsTest {

  private static final GetTraceRequest TRACE =
      GetTraceRequest.newBuilder().setTraceId(Telemetry.traceIdText(0)).build();

  private QueryFixture fixture;
  private MemoryBudget memory;

  @BeforeEach
  void open(@TempDir Path directory) {
    fixture = new QueryFixture(directory);
    memory = fixture.memoryOf(QueryFixture.TENANT);
  }

  @AfterEach
  void close() {
    memory.chargeTotal("test", 0);
    fixture.close();
  }

  /** A client that reads only the messages that the test requests. */
  private final class Reader<Q, A> extends ClientCall.Listener<A> {
    final ClientCall<Q, A> call;
    final BlockingQueue<A> messages = new LinkedBlockingQueue<>();
    final CompletableFuture<Status> status = new CompletableFuture<>();

    Reader(MethodDescriptor<Q, A> method, Q request) {
      call = fixture.channel().newCall(method, CallOptions.DEFAULT);
      call.start(this, new Metadata());
      call.sendMessage(request);
      call.halfClose();
    }

    List<A> readAll() {
      call.request(Integer.MAX_VALUE);
      assertThat(status.join()).isEqualTo(Status.OK);
      return new ArrayList<>(messages);
    }

    @Override
    public void onMessage(A message) {
      messages.add(message);
    }

    @Override
    public void onClose(Status end, Metadata trailers) {
      status.complete(end);
    }
  }

  private Reader<GetTraceRequest, GetTraceResponse> stallOnLargeTrace() {
    fixture.send(Signal.TRACES, QueryFixture.TENANT, Telemetry.largeTrace());
    fixture.tick();
    var reader = new Reader<>(TraceServiceGrpc.getGetTraceMethod(), TRACE);
    await().until(() -> memory.usedBytes("responses") > 0 && fixture.load().running() == 0);
    return reader;
  }

  private void sendRecords(int count, int bytes) {
    LogRecord record =
        LogRecord.newBuilder()
            .setTimeUnixNano(Telemetry.START_UNIX_NANOS)
            .setBody(AnyValue.newBuilder().setStringValue("x".repeat(bytes)))
            .build();
    fixture.send(
        Signal.LOGS,
        QueryFixture.TENANT,
        Telemetry.logs("shop", Collections.nCopies(count, record)));
    fixture.tick();
  }

  @Test
  void slow_client_uses_no_slot_and_no_query_time() {
    var reader = stallOnLargeTrace();

    fixture.passQueryTime(QueryFixture.TIMEOUT.multipliedBy(2));

    List<GetTraceResponse> parts = reader.readAll();
    assertThat(parts.stream().mapToInt(GetTraceResponse::getResourceSpansCount).sum()).isEqualTo(3);
    assertThat(parts.getLast().getStatistics().getComplete()).isTrue();
    await().until(() -> memory.usedBytes() == 0);
  }

  @Test
  void disconnected_client_frees_its_tenants_memory() {
    var reader = stallOnLargeTrace();
    assertThat(fixture.memoryOf("other").usedBytes()).isZero();

    reader.call.cancel("gone", null);

    await().until(() -> memory.usedBytes() == 0);
    assertThat(fixture.load().running()).isZero();
  }

  @Test
  void tenant_that_holds_all_it_can_leaves_memory_for_the_next() {
    memory.reserve("test", memory.freeBytes());

    assertThat(memory.freeBytes()).isZero();
    assertThat(fixture.memoryOf("other").freeBytes()).isGreaterThan(memory.usedBytes() / 4);
  }

  @Test
  void search_of_records_that_exceed_the_free_memory_returns_them_in_smaller_messages() {
    sendRecords(40, 50_000);
    memory.reserve("test", memory.freeBytes() - (8 << 20));

    List<SearchLogsResponse> parts =
        new Reader<>(LogServiceGrpc.getSearchLogsMethod(), SearchLogsRequest.getDefaultInstance())
            .readAll();

    assertThat(parts).allMatch(part -> part.getSerializedSize() < 300_000);
    assertThat(parts.stream().flatMap(part -> part.getBatch().getEntriesList().stream()))
        .hasSize(40)
        .doesNotHaveDuplicates();
    assertThat(parts.getLast().getStatistics().getComplete()).isTrue();
  }

  @Test
  void tail_counts_the_records_that_it_drops_for_lack_of_memory() throws InterruptedException {
    var tail =
        new Reader<>(
            LogServiceGrpc.getTailLogsMethod(),
            TailLogsRequest.newBuilder().setHeartbeats(true).build());
    tail.call.request(1);
    tail.messages.take();
    memory.reserve("test", memory.freeBytes() - (8 << 20));

    sendRecords(40, 50_000);
    tail.call.request(1);

    TailLogsResponse arrived = tail.messages.take();
    assertThat(arrived.getBatch().getEntriesCount()).isBetween(1, 3);
    assertThat(arrived.getBatch().getEntriesCount() + arrived.getDropped()).isEqualTo(40);
    tail.call.cancel("done", null);
  }
}
