package io.heliograph.logindex;

import io.heliograph.base.log.LogPosition;
import io.heliograph.base.process.MemoryBudget;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.consumer.RowDeletion;
import io.heliograph.ingestlog.FrameKind;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.ingestlog.Lanes;
import io.heliograph.ingestlog.Signal;
import io.heliograph.logindex.result.LogRecordId;
import io.heliograph.logindex.result.ResultStatistics;
import io.heliograph.logindex.search.PageMatcher;
import io.heliograph.logindex.search.RecordsInOrder;
import io.heliograph.storage.RetentionGuard;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.engine.deletion.DeletedRows;
import io.heliograph.storage.engine.lane.LaneThreads;
import io.heliograph.storage.engine.stripe.PageStoreEnvironment;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.page.ColumnCache;
import io.heliograph.storage.remote.RemoteObjects;
import io.heliograph.storage.remote.SealedStore;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.testkit.VirtualClock;
import io.opentelemetry.proto.logs.v1.LogRecord;
import io.opentelemetry.proto.logs.v1.LogsData;
import io.opentelemetry.proto.logs.v1.ResourceLogs;
import io.opentelemetry.proto.logs.v1.ScopeLogs;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/**
 * A log index, the frames that it was sent, and a plain list of their records. Sealing runs in the
 * thread of the test. Confined to one thread.
 */
final class LogIndexFixture implements AutoCloseable {

  static final String TENANT = "default";
  static final long START_UNIX_NANOS = 1_700_000_000_000_000_000L;

  private static final long MEMORY_BYTES = 256L << 20;

  final VirtualClock clock = new VirtualClock(Instant.ofEpochSecond(0, START_UNIX_NANOS));
  final MemoryBudget memory = new MemoryBudget(MEMORY_BYTES);
  final List<Sent> frames = new ArrayList<>();
  final List<ModelRecord> records = new ArrayList<>();

  private final LogIndexConfig config;
  private final Path directory;
  private final Executor maintenance;
  private RemoteObjects remote = RemoteObjects.NONE;
  private long columnCacheBytes = 4L << 20;
  private LogIndex index;

  /** A frame and its log position. */
  record Sent(IngestFrame frame, LogPosition position) {}

  LogIndexFixture(LogIndexConfig config, Path directory) {
    this(config, directory, Runnable::run);
  }

  LogIndexFixture(LogIndexConfig config, Path directory, Executor maintenance) {
    this.config = config;
    this.directory = directory;
    this.maintenance = maintenance;
    this.index = open();
  }

  private LogIndex open() {
    return LogIndex.open(
        config,
        directory,
        new PageStoreEnvironment(
            clock,
            clock::nanoTime,
            memory,
            LaneThreads.ofConsumer(maintenance),
            4,
            (object, stub) -> remote.open(object, stub),
            RetentionGuard.none(),
            new ColumnCache(columnCacheBytes)));
  }

  /** Reopens the index so that every query reads the files. */
  void disableColumnCache() {
    columnCacheBytes = 0;
    reopen();
  }

  LogIndex index() {
    return index;
  }

  /** The object store from which evicted partitions are read. */
  SealedStore sealedStore(RemoteObjects objects) {
    remote = objects;
    return index.consumer().store().sealedStore();
  }

  SearchBudget budget() {
    return SearchBudget.unlimited(memory, clock::nanoTime);
  }

  /** Sends a request and makes it visible. */
  void send(LogsData request) {
    send(TENANT, request);
    tick();
  }

  void send(String tenant, LogsData request) {
    send(tenant, request, true);
  }

  /** Sends a request, or only adds it to the log and the model. */
  void note(LogsData request, boolean isSent) {
    send(TENANT, request, isSent);
  }

  private void send(String tenant, LogsData request, boolean isSent) {
    LogPosition position = new LogPosition(0, frames.size());
    byte[] payload = request.toByteArray();
    IngestFrame frame =
        new IngestFrame(
            Signal.LOGS,
            tenant,
            clock.unixNanos(),
            IngestFrame.OTLP_PROTOBUF,
            payload,
            0,
            payload.length);
    frames.add(new Sent(frame, position));
    if (tenant.equals(TENANT)) {
      records.addAll(model(request, position, clock.unixNanos()));
    }
    if (isSent) {
      index.consumer().apply(frame, position);
    }
  }

  /** Routes later frames to 1, 2 or 5 lanes. */
  void changeLanes(SplittableRandom random) {
    int lanes = List.of(1, 2, 5).get(random.nextInt(3));
    IngestFrame frame = Lanes.frame(lanes, 4_096L * random.nextInt(3), clock.unixNanos());
    LogPosition position = new LogPosition(0, frames.size());
    frames.add(new Sent(frame, position));
    index.consumer().apply(frame, position);
  }

  /** Deletes records through the log. */
  CompletableFuture<DeletedRows> delete(Filter filter, TimeRange range) {
    return delete(filter, range, true);
  }

  CompletableFuture<DeletedRows> delete(Filter filter, TimeRange range, boolean includesEscaped) {
    UUID request = new UUID(0, frames.size());
    CompletableFuture<DeletedRows> outcome = index.consumer().deletions().await(request);
    RowDeletion deletion = RowDeletion.ofLogs(filter, range, includesEscaped);
    byte[] payload = deletion.toPayload();
    Sent sent =
        new Sent(
            new IngestFrame(
                FrameKind.DELETION,
                TENANT,
                clock.unixNanos(),
                deletion.formatVersion(),
                payload,
                0,
                payload.length,
                request),
            new LogPosition(0, frames.size()));
    frames.add(sent);
    index.consumer().apply(sent.frame(), sent.position());
    return outcome;
  }

  void tick() {
    index.consumer().tick(0, frames.size());
  }

  /** Lets checkpoints and seals become due. */
  void pass(Duration time) {
    clock.advance(time);
    index
        .consumer()
        .apply(
            new IngestFrame(FrameKind.TIME, "_time", clock.unixNanos(), 0, new byte[0], 0, 0, null),
            new LogPosition(0, frames.size()));
    tick();
    tick();
  }

  /** Stops without a checkpoint, restarts and replays the log. */
  void crashAndRecover() {
    index.consumer().store().close();
    index = open();
    replay();
  }

  /** Closes properly, starts again and replays. */
  void restart() {
    reopen();
    replay();
  }

  /** Closes properly and starts again. */
  void reopen() {
    index.close();
    index = open();
  }

  /** Replays the retained frames. */
  void replay() {
    long from = index.consumer().checkpointedOffset(0);
    for (Sent sent : frames) {
      if (sent.position().offset() >= from) {
        index.consumer().apply(sent.frame(), sent.position());
      }
    }
    tick();
  }

  @Override
  public void close() {
    index.close();
  }

  static List<ModelRecord> model(LogsData request, LogPosition position, long receivedUnixNanos) {
    List<ModelRecord> found = new ArrayList<>();
    for (ResourceLogs resourceLogs : request.getResourceLogsList()) {
      for (ScopeLogs scopeLogs : resourceLogs.getScopeLogsList()) {
        for (LogRecord record : scopeLogs.getLogRecordsList()) {
          found.add(
              new ModelRecord(
                  new LogRecordId(position.partition(), position.offset(), found.size()),
                  receivedUnixNanos,
                  resourceLogs.getResource(),
                  resourceLogs.getSchemaUrl(),
                  scopeLogs.getScope(),
                  scopeLogs.getSchemaUrl(),
                  record));
        }
      }
    }
    return found;
  }

  /** Visits the records that match the filter of a scan. */
  ResultStatistics scan(LogScan scan, SearchBudget budget, RecordsInOrder.Visitor visitor) {
    PageMatcher matcher = PageMatcher.of(scan.filter());
    return index()
        .scan(
            TenantScope.all(TENANT),
            scan,
            (page, rows, _) -> rows.and(matcher.match(page, budget)),
            budget,
            visitor);
  }
}
