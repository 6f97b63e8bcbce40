package io.heliograph.tracestore;

import com.google.protobuf.ByteString;
import io.heliograph.base.log.LogPosition;
import io.heliograph.base.process.MemoryBudget;
import io.heliograph.base.process.Workers;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.consumer.RowDeletion;
import io.heliograph.ingestlog.FrameKind;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.ingestlog.Lanes;
import io.heliograph.ingestlog.Signal;
import io.heliograph.storage.Retention;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.engine.deletion.DeletedRows;
import io.heliograph.storage.engine.stripe.PageStoreConfig;
import io.heliograph.storage.engine.stripe.PageStoreEnvironment;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.remote.RemoteObjects;
import io.heliograph.storage.remote.SealedStore;
import io.heliograph.storage.rollup.RollupKind;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.testkit.VirtualClock;
import io.heliograph.testkit.fs.FaultFileSystem;
import io.heliograph.tracestore.read.TraceRead;
import io.heliograph.tracestore.search.TraceSearch;
import io.heliograph.tracestore.search.TraceSearchResult;
import io.heliograph.tracestore.span.TraceId;
import io.opentelemetry.proto.trace.v1.TracesData;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * A trace store and the log that feeds it, as far as a test needs one: a list of frames that are
 * applied again from the checkpoint after a restart.
 */
final class TestStore implements AutoCloseable {

  static final String TENANT = "default";

  /** Small limits, so that a few requests go through every stage. */
  static final TraceStoreConfig SMALL =
      new TraceStoreConfig(
          Duration.ofSeconds(1),
          50,
          new PageStoreConfig(
              Duration.ofMillis(20),
              80_000,
              Duration.ofSeconds(10),
              200_000,
              Duration.ofMinutes(1),
              1 << 20,
              Retention.UNLIMITED,
              10,
              PageStoreConfig.SAMPLE_ROWS));

  private static final Instant START = Instant.parse("2026-09-21T00:00:00Z");

  private TraceStoreConfig config;

  /** Whether each {@link #reopen} changes the order of new pages. */
  private boolean changesOrder;

  private final List<IngestFrame> log;
  private final VirtualClock clock;
  private final MemoryBudget memory = new MemoryBudget(256 << 20);
  private FaultFileSystem fileSystem;
  private RemoteObjects remote = RemoteObjects.NONE;
  private TraceStore store;
  private List<RollupKind<?>> kinds = List.of();

  /** The log has dropped the frames below this offset, which the store has checkpointed. */
  private long logStart;

  TestStore(TraceStoreConfig config, FaultFileSystem fileSystem) {
    this(config, fileSystem, new ArrayList<>());
  }

  /**
   * A store that writes pages by service, and changes between both orders at each {@link #reopen}.
   * About every second {@link #pass} compacts it.
   */
  static TestStore inBothOrders(TraceStoreConfig config, FaultFileSystem fileSystem) {
    TestStore store = new TestStore(inOrder(config, true), fileSystem);
    store.changesOrder = true;
    return store;
  }

  /**
   * Returns a configuration in which even two services are, or are never, in the order by service.
   */
  static TraceStoreConfig inOrder(TraceStoreConfig config, boolean isByService) {
    return new TraceStoreConfig(
        config.quietTime(),
        config.pageSpans(),
        isByService ? 1 : Integer.MAX_VALUE,
        config.pages());
  }

  private TestStore(TraceStoreConfig config, FaultFileSystem fileSystem, List<IngestFrame> log) {
    this.config = config;
    this.fileSystem = fileSystem;
    this.log = log;
    this.clock = new VirtualClock(START.plusSeconds(log.size()));
    this.store = open();
  }

  /**
   * Opens a new store on the files that a crash left, and replays the retained frames. This store's
   * log is unchanged.
   */
  TestStore afterCrash(FaultFileSystem left) {
    TestStore next = new TestStore(config, left, new ArrayList<>(log));
    next.logStart = logStart;
    next.replay();
    return next;
  }

  private TraceStore open() {
    return TraceStore.open(
        config,
        fileSystem.path("/traces"),
        PageStoreEnvironment.onConsumerThread(clock, clock::nanoTime, memory, Runnable::run, 4)
            .reading((object, stub) -> remote.open(object, stub)));
  }

  TraceStore store() {
    return store;
  }

  /** The object store from which evicted partitions are read. */
  SealedStore sealedStore(RemoteObjects objects) {
    remote = objects;
    return store.consumer().store().sealedStore();
  }

  VirtualClock clock() {
    return clock;
  }

  MemoryBudget memory() {
    return memory;
  }

  /** How many frames of the log have spans. */
  int requestCount() {
    return (int) log.stream().filter(frame -> frame.kind() == FrameKind.TRACES).count();
  }

  void send(TracesData request) {
    send(TENANT, request);
  }

  void send(String tenant, TracesData request) {
    append(tenant, request.toByteArray());
  }

  void append(String tenant, byte[] payload) {
    append(
        new IngestFrame(
            Signal.TRACES,
            tenant,
            clock.unixNanos(),
            IngestFrame.OTLP_PROTOBUF,
            payload,
            0,
            payload.length));
  }

  void append(IngestFrame frame) {
    log.add(frame);
    apply(log.size() - 1);
  }

  /** Routes later frames to this many lanes. */
  void changeLanes(int count) {
    append(Lanes.frame(count, clock.unixNanos()));
  }

  /** Routes later frames to 1, 2 or 5 lanes, always or only while their tenant is busy. */
  void changeLanes(SplittableRandom random) {
    int lanes = List.of(1, 2, 5).get(random.nextInt(3));
    append(Lanes.frame(lanes, 4_096L * random.nextInt(3), clock.unixNanos()));
  }

  /** Deletes spans through the log. */
  CompletableFuture<DeletedRows> delete(Filter filter, TimeRange range) {
    UUID request = new UUID(0, log.size());
    CompletableFuture<DeletedRows> outcome = store.consumer().deletions().await(request);
    delete(filter, range, request);
    return outcome;
  }

  void delete(Filter filter, TimeRange range, UUID request) {
    byte[] payload =
        new RowDeletion(Signal.TRACES, filter, range.startUnixNanos(), range.endUnixNanos())
            .toPayload();
    append(
        new IngestFrame(
            FrameKind.DELETION,
            TENANT,
            clock.unixNanos(),
            RowDeletion.FORMAT,
            payload,
            0,
            payload.length,
            request));
  }

  private void apply(int offset) {
    store.consumer().apply(log.get(offset), new LogPosition(0, offset));
  }

  /** Advances the clock and runs the store's due work. */
  void pass(Duration time) {
    clock.advance(time);
    store
        .consumer()
        .apply(
            new IngestFrame(FrameKind.TIME, "_time", clock.unixNanos(), 0, new byte[0], 0, 0, null),
            new LogPosition(0, log.size()));
    tick();
    if (changesOrder && log.size() % 2 == 0) {
      rollUp(kinds, Workers.NONE);
      compact();
    }
  }

  /** Compacts the sealed partitions whose rollups are complete. */
  void compact() {
    while (store.compact(() -> false)) {
      tick();
    }
  }

  /** Makes everything applied visible. */
  void tick() {
    store.consumer().tick(0, log.size());
    logStart = Math.max(logStart, store.consumer().checkpointedOffset(0));
  }

  /** Brings the rollups up to date with the committed pages. */
  void rollUp() {
    rollUp(List.of(), Workers.NONE);
  }

  void rollUp(List<RollupKind<?>> wanted, Workers workers) {
    kinds = wanted;
    try {
      while (store.rollups().update(kinds, workers)) {
        tick();
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Makes everything applied durable. */
  void checkpoint() {
    store.consumer().checkpoint();
  }

  /** Leaves the store as a crash does, and opens it again on what the crash left. */
  void restart(FaultFileSystem next) {
    fileSystem = next;
    store = open();
    replay();
  }

  private void replay() {
    long from = Math.max(logStart, store.consumer().checkpointedOffset(0));
    for (long offset = from; offset < log.size(); offset++) {
      apply((int) offset);
    }
    tick();
  }

  /** Closes the store properly and opens it again. */
  void reopen() {
    store.close();
    if (changesOrder) {
      config = inOrder(config, config.traceOrderServices() > 1);
    }
    restart(fileSystem);
  }

  SearchBudget budget() {
    return SearchBudget.unlimited(memory, clock::nanoTime);
  }

  <T> T read(Function<SearchBudget, T> question) {
    try (SearchBudget budget = budget()) {
      return question.apply(budget);
    }
  }

  List<SentSpan> trace(ByteString traceId) {
    return trace(TENANT, traceId);
  }

  List<SentSpan> trace(String tenant, ByteString traceId) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    TraceId id = TraceId.at(traceId.toByteArray(), 0);
    TraceRead read = read(budget -> store.trace(TenantScope.all(tenant), id, budget, bytes::write));
    List<SentSpan> spans = SentSpan.parse(bytes.toByteArray());
    if (!read.outcome().isComplete() || read.spanCount() != spans.size()) {
      throw new AssertionError("trace read: " + read + " (expected: " + spans.size() + " spans)");
    }
    return spans;
  }

  TraceSearchResult search(TraceSearch search) {
    return read(budget -> store.search(TenantScope.all(TENANT), search, budget));
  }

  @Override
  public void close() {
    store.close();
  }
}
