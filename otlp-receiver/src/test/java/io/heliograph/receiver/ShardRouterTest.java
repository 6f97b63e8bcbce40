package io.heliograph.receiver;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.heliograph.base.log.LogPosition;
import io.heliograph.base.profile.RequestEncoder;
import io.heliograph.base.shard.Periods;
import io.heliograph.base.shard.ShardKeys;
import io.heliograph.base.shard.ShardMap;
import io.heliograph.ingestlog.AppendResult;
import io.heliograph.ingestlog.FrameKind;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.ingestlog.Signal;
import io.heliograph.ingestlog.retry.RequestDigests;
import io.heliograph.ingestlog.retry.RetryFilter;
import io.heliograph.receiver.ingest.RandomRequests;
import io.heliograph.receiver.profile.ProfileInputs;
import io.heliograph.receiver.routing.SeriesAdmission;
import io.heliograph.receiver.routing.ShardRouter;
import io.heliograph.testkit.Rounds;
import io.heliograph.testkit.Seeds;
import io.heliograph.testkit.requests.SentProfiles;
import io.heliograph.wire.MalformedOtlpException;
import io.heliograph.wire.validation.ItemValidator;
import io.opentelemetry.proto.collector.logs.v1.ExportLogsServiceRequest;
import io.opentelemetry.proto.collector.metrics.v1.ExportMetricsServiceRequest;
import io.opentelemetry.proto.collector.trace.v1.ExportTraceServiceRequest;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.logs.v1.LogRecord;
import io.opentelemetry.proto.logs.v1.ResourceLogs;
import io.opentelemetry.proto.logs.v1.ScopeLogs;
import io.opentelemetry.proto.metrics.v1.NumberDataPoint;
import io.opentelemetry.proto.metrics.v1.ResourceMetrics;
import io.opentelemetry.proto.resource.v1.Resource;
import io.opentelemetry.proto.trace.v1.ResourceSpans;
import io.opentelemetry.proto.trace.v1.ScopeSpans;
import io.opentelemetry.proto.trace.v1.Span;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class ShardRouterTest {

  private static final int SHARDS = 4;
  private static final long RECEIVED = 150;
  private static final AppendResult.Rejected FAILING =
      new AppendResult.Rejected(AppendResult.Reason.FAILING, Duration.ofSeconds(1));

  /** The generated points have times in all three periods. */
  private static final Periods PERIODS =
      Periods.of(List.of(0)).then(100, List.of(0, 1, 2)).then(200, List.of(3, 1, 2));

  private final SplittableRandom random = Seeds.random("ShardRouterTest");
  private final List<RecordingLog> logs = Stream.generate(RecordingLog::new).limit(SHARDS).toList();
  private final List<Runnable> timers = new ArrayList<>();
  private ShardMap map = ShardMap.ofCount(SHARDS);
  private boolean isMapStale;
  private final FakeMetricStores stores = new FakeMetricStores();
  private ShardRouter router = router(Runnable::run);

  private ShardRouter router(Executor afterDelay) {
    return new ShardRouter(
        logs.getFirst(),
        () -> map,
        shard -> logs.get(shard.number()),
        () -> isMapStale,
        afterDelay,
        new SeriesAdmission(stores, () -> 1));
  }

  @ParameterizedTest
  @EnumSource(names = {"TRACES", "METRICS"})
  void every_item_reaches_its_home_once_in_order_with_its_resource_and_scope(Signal signal)
      throws Exception {
    map = new ShardMap(1, map.shards(), PERIODS, PERIODS, PERIODS);
    router = router(timers::add);
    List<List<Message>> sent = new ArrayList<>();
    List<CompletableFuture<AppendResult>> results = new ArrayList<>();
    Message request = ExportTraceServiceRequest.getDefaultInstance();
    RandomRequests requests = new RandomRequests(random, 100);
    for (int round = Rounds.of(30, 400); round > 0; round--) {
      request = requests.request(signal);
      sent.addAll(RandomRequests.items(request));
      results.add(router.append(frame(signal, "t", request)));
      runTimers();
    }

    assertThat(results).allMatch(result -> result.getNow(FAILING) instanceof AppendResult.Appended);
    for (int shard = 0; shard < SHARDS; shard++) {
      int number = shard;
      assertThat(items(shard, request))
          .isEqualTo(sent.stream().filter(item -> homeOf(item) == number).toList());
    }
    assertThat(logs.get(2).frames()).isNotEmpty();
  }

  @Test
  void profiles_of_a_process_reach_one_shard_in_any_batch() throws Exception {
    SentProfiles batch = new SentProfiles();
    for (int i = 0; i < 200; i++) {
      batch.cpu("service" + i, 1).sample("work", 7);
    }
    router.append(profiles(batch), _ -> {});
    List<List<String>> together = new ArrayList<>();
    for (RecordingLog log : logs) {
      together.add(ProfileIngestTest.logged(log));
    }
    for (int i = 0; i < 200; i++) {
      router.append(profiles(new SentProfiles().cpu("service" + i, 2).sample("work", 7)), _ -> {});
    }

    assertThat(together).allMatch(lines -> lines.size() > 30);
    assertThat(together.stream().flatMap(List::stream)).hasSize(200).doesNotHaveDuplicates();
    for (int shard = 0; shard < SHARDS; shard++) {
      assertThat(ProfileIngestTest.logged(logs.get(shard)))
          .isEqualTo(
              Stream.of(together.get(shard), together.get(shard)).flatMap(List::stream).toList());
    }
    assertThat(logs)
        .map(log -> log.frames().getFirst().requestId())
        .doesNotContainNull()
        .doesNotHaveDuplicates();
  }

  private static IngestFrame profiles(SentProfiles sent) {
    byte[] payload = RequestEncoder.encode(ProfileInputs.otlp(sent.build().toByteArray(), ""));
    return RequestDigests.stamp(
        new IngestFrame(
            Signal.PROFILES,
            "t",
            RECEIVED,
            IngestFrame.PROFILE_REQUEST,
            payload,
            0,
            payload.length),
        0);
  }

  private static int homeOf(List<Message> item) {
    if (item.getLast() instanceof Span span) {
      ByteBuffer id = span.getTraceId().asReadOnlyByteBuffer();
      return PERIODS.at(RECEIVED).home(ShardKeys.ofTrace(id.getLong(), id.getLong()));
    }
    Resource resource = ((ResourceMetrics) item.get(1)).getResource();
    long key = ShardKeys.ofTarget("t", resource.getAttributes(0).getValue().getStringValue(), "");
    return PERIODS.at(((NumberDataPoint) item.getLast()).getTimeUnixNano()).home(key);
  }

  @Test
  void single_shard_gets_the_frame_itself() {
    map = ShardMap.SINGLE;
    IngestFrame frame = spans("t", 100);

    assertThat(router.append(frame)).isCompleted();
    assertThat(logs.getFirst().frames()).singleElement().isSameAs(frame);
  }

  @Test
  void request_with_one_home_is_neither_copied_nor_delayed() {
    IngestFrame frame = spans("t", 1);

    assertThat(router(timers::add).append(frame)).isCompleted();
    assertThat(allFrames()).singleElement().isSameAs(frame);
  }

  @Test
  void tenant_of_the_server_stays_in_shard_0() {
    var _ = router.append(spans("_self", 100));

    assertThat(allFrames()).isEqualTo(logs.getFirst().frames()).hasSize(1);
  }

  @Test
  void request_is_acknowledged_only_when_every_part_is() {
    logs.get(2).holdBack();

    CompletableFuture<AppendResult> result = router.append(spans("t", 100));
    assertThat(result).isNotDone();
    logs.get(2).release();

    assertThat(result.getNow(FAILING)).isInstanceOf(AppendResult.Appended.class);
  }

  @Test
  void part_that_fails_unexpectedly_fails_the_request() {
    logs.get(1).rejectAfter(1, FAILING);
    CompletableFuture<AppendResult> result = new CompletableFuture<>();

    router.appendAll(List.of(spans("t", 100), spans("t", 100)), result::complete);

    assertThat(result).isCompletedWithValue(FAILING);
  }

  @Test
  void nothing_is_written_while_a_needed_shard_is_known_to_fail() {
    IngestFrame oneSpan = spans("t", 1);
    int home = map.homesOfTrace("t", 0, 1).getFirst();
    logs.get((home + 1) % SHARDS).reject(FAILING);
    CompletableFuture<AppendResult> result = new CompletableFuture<>();

    router.appendAll(List.of(oneSpan, spans("t", 100)), result::complete);

    assertThat(result).isCompletedWithValue(FAILING);
    assertThat(allFrames()).isEmpty();
    assertThat(router.append(oneSpan).join()).isInstanceOf(AppendResult.Appended.class);
  }

  @Test
  void log_requests_stay_whole_and_skip_a_failing_shard() {
    logs.get(1).reject(FAILING);
    RandomRequests requests = new RandomRequests(random, 100);
    List<IngestFrame> sent =
        Stream.generate(() -> frame(Signal.LOGS, "t", requests.request(Signal.LOGS)))
            .limit(60)
            .toList();

    assertThat(sent)
        .allMatch(frame -> router.append(frame).join() instanceof AppendResult.Appended);
    assertThat(allFrames()).containsExactlyInAnyOrderElementsOf(sent);
    assertThat(logs).filteredOn(log -> !log.frames().isEmpty()).hasSize(SHARDS - 1);
  }

  @Test
  void log_stream_moves_between_shards_by_the_minute() {
    IngestFrame frame = frame(Signal.LOGS, "t", ExportLogsServiceRequest.getDefaultInstance());
    for (int second = 0; second < 60; second++) {
      var _ = router.append(frame.receivedAt(TimeUnit.SECONDS.toNanos(second)));
    }
    assertThat(logs).filteredOn(log -> !log.frames().isEmpty()).hasSize(1);

    for (int minute = 1; minute < 60; minute++) {
      var _ = router.append(frame.receivedAt(TimeUnit.MINUTES.toNanos(minute)));
    }
    assertThat(logs).allMatch(log -> !log.frames().isEmpty());
  }

  @Test
  void log_request_with_a_digest_has_one_shard_whenever_it_is_sent_even_if_that_fails() {
    IngestFrame frame =
        RequestDigests.stamp(
            frame(Signal.LOGS, "t", new RandomRequests(random, 100).request(Signal.LOGS)), 0);
    for (int minute = 0; minute < 60; minute++) {
      var _ = router.append(frame.receivedAt(TimeUnit.MINUTES.toNanos(minute)));
    }
    List<RecordingLog> homes = logs.stream().filter(log -> !log.frames().isEmpty()).toList();
    assertThat(homes).hasSize(1);

    homes.getFirst().reject(FAILING);

    assertThat(router.append(frame)).isCompletedWithValue(FAILING);
    assertThat(allFrames()).hasSize(60);
  }

  @Test
  void log_requests_without_times_use_all_shards_and_a_retry_uses_the_same_one() {
    map = ShardMap.ofCount(SHARDS);
    for (int request = 0; request < 100; request++) {
      LogRecord untimed = LogRecord.newBuilder().setEventName("event " + request).build();
      ResourceLogs resource =
          ResourceLogs.newBuilder()
              .addScopeLogs(ScopeLogs.newBuilder().addLogRecords(untimed))
              .build();
      IngestFrame frame =
          RequestDigests.stamp(
              frame(
                  Signal.LOGS,
                  "t",
                  ExportLogsServiceRequest.newBuilder().addResourceLogs(resource).build()),
              0);
      var _ = router.append(frame);
      var _ = router.append(frame.receivedAt(TimeUnit.MINUTES.toNanos(5)));
    }

    assertThat(logs).allSatisfy(log -> assertThat(log.frames()).hasSizeGreaterThan(20));
    assertThat(storedItems()).isEqualTo(100);
  }

  @Test
  void retry_after_a_failed_part_stores_every_span_once_though_it_is_joined_with_others() {
    router = router(timers::add);
    IngestFrame request = RequestDigests.stamp(spans("t", 100), 0);
    CompletableFuture<AppendResult> first = router.append(request);
    logs.get(1).reject(FAILING);
    runTimers();
    assertThat(first).isCompletedWithValue(FAILING);

    logs.get(1).accept();
    var _ = router.append(RequestDigests.stamp(spans("t", 170), 0));
    var _ = router.append(request);
    runTimers();

    assertThat(allFrames().stream().mapToLong(ShardRouterTest::validItems).sum())
        .isGreaterThan(170);
    assertThat(storedItems()).isEqualTo(170);
  }

  @Test
  void retry_after_a_change_of_the_map_loses_no_span_of_a_failed_part() {
    IngestFrame request = RequestDigests.stamp(spans("t", 100), 0);
    router = router(timers::add);
    var _ = router.append(request);
    logs.get(3).reject(FAILING);
    runTimers();
    long stored = storedItems();

    map = ShardMap.ofCount(3);
    var _ = router.append(request);
    runTimers();

    long movedSpans =
        LongStream.rangeClosed(1, 100)
            .map(id -> ShardKeys.ofTrace(0, id))
            .filter(key -> homeAmong(SHARDS, key) != homeAmong(3, key))
            .count();
    assertThat(stored).isPositive();
    assertThat(storedItems()).isEqualTo(stored + movedSpans);
  }

  @ParameterizedTest
  @EnumSource(names = {"TRACES", "LOGS", "PROFILES"})
  void retry_in_a_new_period_reaches_the_same_shards_unless_it_is_very_late(Signal signal) {
    long start = TimeUnit.DAYS.toNanos(1);
    Periods periods = Periods.of(List.of(0, 1)).then(start, List.of(2));
    map = new ShardMap(1, map.shards(), periods, periods, periods);
    IngestFrame request =
        RequestDigests.stamp(requestAt(signal, start - TimeUnit.MINUTES.toNanos(1)), 0);

    var _ = router.append(request.receivedAt(start - 1));
    List<Integer> first = logs.stream().map(log -> log.frames().size()).toList();
    var _ = router.append(request.receivedAt(start + TimeUnit.MINUTES.toNanos(15)));
    assertThat(logs.stream().map(log -> log.frames().size()))
        .isEqualTo(first.stream().map(frames -> 2 * frames).toList());
    assertThat(logs.get(2).frames()).isEmpty();

    var _ = router.append(request.receivedAt(start + TimeUnit.HOURS.toNanos(1)));
    assertThat(logs.get(2).frames()).hasSize(1);
  }

  /** The log records are one with a UID and one without. */
  private static IngestFrame requestAt(Signal signal, long unixNanos) {
    if (signal == Signal.PROFILES) {
      return profiles(new SentProfiles().cpu("service", unixNanos).sample("work", 7));
    }
    if (signal == Signal.TRACES) {
      ResourceSpans.Builder spans = resourceSpans(100);
      spans
          .getScopeSpansBuilder(0)
          .getSpansBuilderList()
          .forEach(span -> span.setEndTimeUnixNano(unixNanos));
      return frame(
          signal, "t", ExportTraceServiceRequest.newBuilder().addResourceSpans(spans).build());
    }
    ExportLogsServiceRequest.Builder request = ExportLogsServiceRequest.newBuilder();
    ScopeLogs.Builder scope = request.addResourceLogsBuilder().addScopeLogsBuilder();
    scope.addLogRecordsBuilder().setTimeUnixNano(unixNanos);
    KeyValue.Builder uid =
        scope.addLogRecordsBuilder().setTimeUnixNano(unixNanos).addAttributesBuilder();
    uid.setKey("log.record.uid").getValueBuilder().setStringValue("id");
    return frame(signal, "t", request.build());
  }

  private static int homeAmong(int shards, long key) {
    return ShardMap.ofCount(shards).spans().at(RECEIVED).home(key);
  }

  @Test
  void log_records_with_a_uid_reach_one_shard_in_any_batch() {
    for (int first = 0; first < 100; first += 10) {
      ScopeLogs.Builder scope = ScopeLogs.newBuilder().addLogRecords(LogRecord.newBuilder());
      for (int id = first; id < first + 30; id++) {
        scope
            .addLogRecordsBuilder()
            .setTimeUnixNano(id % 2 * TimeUnit.MINUTES.toNanos(id))
            .addAttributesBuilder()
            .setKey("log.record.uid")
            .getValueBuilder()
            .setStringValue("id" + id);
      }
      ExportLogsServiceRequest.Builder request = ExportLogsServiceRequest.newBuilder();
      request.addResourceLogsBuilder().addScopeLogs(scope);
      var _ = router.append(RequestDigests.stamp(frame(Signal.LOGS, "t", request.build()), 0));
    }

    assertThat(logs).allSatisfy(log -> assertThat(log.frames()).isNotEmpty());
    assertThat(storedItems()).as("120 with a UID, and 10 without").isEqualTo(130);
  }

  /** The valid items that the shards' stores apply. */
  private long storedItems() {
    long items = 0;
    for (RecordingLog log : logs) {
      RetryFilter filter = new RetryFilter(Path.of("unused"));
      long offset = 0;
      for (IngestFrame frame : log.frames()) {
        IngestFrame fresh = filter.filter(frame, new LogPosition(0, offset++));
        items += fresh == null ? 0 : validItems(fresh);
      }
    }
    return items;
  }

  @Test
  void stale_map_rejects_only_data_points() {
    map = ShardMap.SINGLE;
    isMapStale = true;

    assertThat(
            router
                .append(
                    frame(Signal.METRICS, "t", ExportMetricsServiceRequest.getDefaultInstance()))
                .join())
        .hasFieldOrPropertyWithValue("reason", AppendResult.Reason.STALE_MAP);
    assertThat(router.append(spans("t", 1)).join()).isInstanceOf(AppendResult.Appended.class);
  }

  @Test
  void small_parts_of_one_tenant_are_joined_until_the_timer_runs() throws Exception {
    router = router(timers::add);
    List<CompletableFuture<AppendResult>> results =
        Stream.of("a", "b", "a").map(tenant -> router.append(spans(tenant, 100))).toList();
    assertThat(allFrames()).isEmpty();

    runTimers();

    assertThat(results).allMatch(CompletableFuture::isDone);
    assertThat(logs.get(1).frames()).extracting(IngestFrame::tenant).containsExactly("a", "b");
    assertThat(logs.get(1).frames().getFirst().payloadLength())
        .isEqualTo(2 * logs.get(1).frames().getLast().payloadLength());
  }

  @Test
  void full_frame_does_not_wait_for_the_timer_and_is_written_once() {
    router = router(timers::add);
    while (logs.get(1).frames().isEmpty()) {
      var _ = router.append(spans("t", 1000));
    }
    runTimers();

    assertThat(logs.get(1).frames())
        .singleElement()
        .matches(frame -> frame.payloadLength() < 80_000);
  }

  @Test
  void huge_resource_is_not_repeated_without_limit() {
    map = ShardMap.ofCount(100);
    KeyValue.Builder huge = KeyValue.newBuilder().setKey("k".repeat(1 << 20));
    ResourceSpans.Builder spans =
        resourceSpans(500).setResource(Resource.newBuilder().addAttributes(huge));

    AppendResult result =
        router
            .append(
                frame(
                    Signal.TRACES,
                    "t",
                    ExportTraceServiceRequest.newBuilder().addResourceSpans(spans).build()))
            .join();

    assertThat(result)
        .hasFieldOrPropertyWithValue("reason", AppendResult.Reason.TOO_LARGE_TO_ROUTE);
    assertThat(allFrames()).isEmpty();
  }

  /** The receiver routes every request that the validator can read, however odd its items are. */
  @ParameterizedTest
  @EnumSource(names = {"TRACES", "METRICS"})
  void mutated_request_keeps_its_valid_items(Signal signal) {
    map = new ShardMap(1, map.shards(), PERIODS, PERIODS, PERIODS);
    long sent = 0;
    for (int round = Rounds.of(300, 20_000); round > 0; round--) {
      IngestFrame frame = frame(signal, "t", new RandomRequests(random, 20).request(signal));
      for (int flips = 2; flips > 0 && frame.payloadLength() > 0; flips--) {
        frame.payload()[random.nextInt(frame.payloadLength())] ^= (byte) (1 << random.nextInt(8));
      }
      try {
        sent += validItems(frame);
      } catch (MalformedOtlpException e) {
        continue;
      }
      var _ = router.append(frame);
    }

    assertThat(allFrames().stream().mapToLong(ShardRouterTest::validItems).sum())
        .isEqualTo(sent)
        .isPositive();
  }

  private static long validItems(IngestFrame frame) {
    ItemValidator validator = new ItemValidator();
    if (frame.kind() == FrameKind.LOGS) {
      return validator.logs(frame.payload(), 0, frame.payloadLength()).accepted();
    }
    return frame.kind() == FrameKind.TRACES
        ? validator.traces(frame.payload(), frame.payloadOffset(), frame.payloadLength()).accepted()
        : validator.metrics(frame.payload(), 0, frame.payloadLength()).accepted();
  }

  private void runTimers() {
    timers.forEach(Runnable::run);
    timers.clear();
  }

  private List<IngestFrame> allFrames() {
    return logs.stream().flatMap(log -> log.frames().stream()).toList();
  }

  private List<List<Message>> items(int shard, Message type) throws Exception {
    List<List<Message>> items = new ArrayList<>();
    for (IngestFrame frame : logs.get(shard).frames()) {
      items.addAll(
          RandomRequests.items(
              type.getParserForType().parseFrom(frame.payload(), 0, frame.payloadLength())));
    }
    return items;
  }

  private static IngestFrame spans(String tenant, int traces) {
    return frame(
        Signal.TRACES,
        tenant,
        ExportTraceServiceRequest.newBuilder().addResourceSpans(resourceSpans(traces)).build());
  }

  private static ResourceSpans.Builder resourceSpans(int traces) {
    ScopeSpans.Builder scope = ScopeSpans.newBuilder();
    for (int id = 1; id <= traces; id++) {
      scope.addSpans(
          Span.newBuilder()
              .setTraceId(ByteString.fromHex("%032x".formatted(id)))
              .setSpanId(ByteString.fromHex("%016x".formatted(id))));
    }
    return ResourceSpans.newBuilder().addScopeSpans(scope);
  }

  private static IngestFrame frame(Signal signal, String tenant, Message request) {
    byte[] bytes = request.toByteArray();
    return new IngestFrame(
        signal, tenant, RECEIVED, IngestFrame.OTLP_PROTOBUF, bytes, 0, bytes.length);
  }
}
