package io.heliograph.bench.history;

import static com.google.common.base.Preconditions.checkState;

import io.heliograph.base.log.LogPosition;
import io.heliograph.base.process.MemoryBudget;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.bench.data.DataSet;
import io.heliograph.bench.data.Requests;
import io.heliograph.bench.data.Signal;
import io.heliograph.consumer.PageStoreConsumer;
import io.heliograph.ingestlog.FrameKind;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.objectstore.Content;
import io.heliograph.objectstore.DirectoryObjectStore;
import io.heliograph.objectstore.ObjectStore;
import io.heliograph.objectstore.RequestCounts;
import io.heliograph.objectstore.cache.BlockCache;
import io.heliograph.storage.Retention;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.engine.directory.PartitionFormat;
import io.heliograph.storage.engine.stripe.PageStoreConfig;
import io.heliograph.storage.engine.stripe.PageStoreEnvironment;
import io.heliograph.storage.remote.PackedUnit;
import io.heliograph.storage.remote.RemoteObject;
import io.heliograph.storage.remote.RemoteObjects;
import io.heliograph.storage.remote.SealedStore;
import io.heliograph.storage.remote.SealedUnit;
import io.heliograph.tracestore.TraceStore;
import io.heliograph.tracestore.TraceStoreConfig;
import io.heliograph.tracestore.read.ReadOutcome;
import io.heliograph.tracestore.read.TraceRead;
import io.heliograph.tracestore.span.TraceId;
import io.opentelemetry.proto.trace.v1.ResourceSpans;
import io.opentelemetry.proto.trace.v1.TracesData;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.function.Function;

/**
 * An object store, and store directories that contain only stubs, as after a restore. Thread-safe.
 */
final class Archived implements AutoCloseable {

  static final String TENANT = "default";

  private static final long CACHE_BYTES = 2L << 30;
  private static final long MEMORY_BYTES = 192L << 20;

  /** Limits that are never reached, so that retention is checked but deletes nothing. */
  static final Retention RETENTION = new Retention(Duration.ofDays(36_500), 1L << 50);

  private final Path work;
  private final ObjectStore direct;
  private final ObjectStore objects;

  /**
   * A packed partition and its summary.
   *
   * @param path the path relative to the store's directory
   */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  record Packed(String name, String path, byte[] data, byte[] summary) {}

  /** An open store whose cache started empty. */
  record Opened(TraceStore store, BlockCache cache) implements AutoCloseable {

    @Override
    public void close() {
      try (cache) {
        store.close();
      }
    }
  }

  /** The cost of a read. */
  record Cost(double millis, long requests, long readBytes) {}

  Archived(Path work) throws IOException {
    this.work = work;
    this.direct = DirectoryObjectStore.open(work.resolve("objects"));
    this.objects = new SimulatedNetwork(direct);
  }

  static TraceStore openSpans(Path directory, RemoteObjects remote) {
    PageStoreConfig pages = TraceStoreConfig.DEFAULT.pages();
    return openSpans(directory, remote, pages.keeping(RETENTION, pages.maxTenants()));
  }

  static TraceStore openSpans(Path directory, RemoteObjects remote, PageStoreConfig pages) {
    TraceStoreConfig defaults = TraceStoreConfig.DEFAULT;
    TraceStoreConfig config =
        new TraceStoreConfig(defaults.quietTime(), defaults.pageSpans(), pages);
    return TraceStore.open(config, directory, environment().reading(remote));
  }

  static PageStoreEnvironment environment() {
    return PageStoreEnvironment.onConsumerThread(
        InstantSource.system(),
        System::nanoTime,
        new MemoryBudget(MEMORY_BYTES),
        Runnable::run,
        Runtime.getRuntime().availableProcessors());
  }

  /** Applies a request to a store as the frame at offset {@code index}. */
  static void apply(PageStoreConsumer<?> store, Requests requests, int index, long unixNanos) {
    byte[] bytes = requests.request(index);
    store.apply(
        new IngestFrame(
            requests.signal().kind().signal(),
            TENANT,
            unixNanos,
            IngestFrame.OTLP_PROTOBUF,
            bytes,
            0,
            bytes.length),
        new LogPosition(0, index));
  }

  /** Ends the current partition before {@code offset} and seals it. */
  static void seal(PageStoreConsumer<?> store, int offset, long unixNanos) {
    store.apply(
        new IngestFrame(FrameKind.TIME, "_time", unixNanos, 0, new byte[0], 0, 0, null),
        new LogPosition(0, offset));
    store.tick(0, offset);
  }

  /** Packs a sealed unit for upload. */
  static Packed pack(SealedStore store, SealedUnit unit, Path directory) throws IOException {
    Path scratch = Files.createDirectories(directory.resolveSibling("scratch"));
    try (PackedUnit packed = store.pack(unit, scratch).orElseThrow()) {
      byte[] data = new byte[Math.toIntExact(unit.sizeBytes())];
      packed.data().read(0, data, 0, data.length);
      String path = directory.relativize(unit.path()).toString();
      return new Packed(unit.name(), path, data, Files.readAllBytes(packed.summary()));
    }
  }

  /** Uploads a partition, and writes its stub. */
  void add(Signal signal, Packed partition) throws IOException {
    String name = DataSet.nameOf(signal) + "/" + partition.name();
    objects.put(name, Content.of(partition.data()));
    PartitionFormat.INSTANCE.writeStub(
        stubs(signal).resolve(partition.path()),
        new RemoteObject(name, partition.data().length),
        new ByteArrayInputStream(partition.summary()));
  }

  Path stubs(Signal signal) {
    return work.resolve("stubs").resolve(DataSet.nameOf(signal));
  }

  /** Opens an empty cache, which reads through the simulated network or directly. */
  BlockCache cache(boolean hasNetwork) throws IOException {
    return BlockCache.open(hasNetwork ? objects : direct, work.resolve("cache"), CACHE_BYTES);
  }

  /** The number of reads so far. */
  long reads() {
    return objects.requests().reads();
  }

  Opened open() throws IOException {
    BlockCache cache = cache(true);
    return new Opened(openSpans(stubs(Signal.TRACES), cache), cache);
  }

  /** Measures a read, whose result must be complete. */
  Cost measure(Function<SearchBudget, ReadOutcome> read) {
    RequestCounts before = objects.requests();
    long startNanos = System.nanoTime();
    try (SearchBudget budget =
        SearchBudget.unlimited(new MemoryBudget(MEMORY_BYTES), System::nanoTime)) {
      ReadOutcome outcome = read.apply(budget);
      checkState(outcome.isComplete(), "incomplete response: %s", outcome.warnings());
    }
    double millis = (System.nanoTime() - startNanos) / 1e6;
    RequestCounts after = objects.requests();
    return new Cost(millis, after.reads() - before.reads(), after.readBytes() - before.readBytes());
  }

  /** Measures reading a trace, which must exist. */
  Cost trace(TraceStore store, TraceId id) {
    return measure(budget -> {
      TraceRead read =
          store.trace(TenantScope.all(TENANT), id, budget, (bytes, offset, length) -> {});
      checkState(read.spanCount() > 0, "trace %s: no span (expected: some)", id);
      return read.outcome();
    });
  }

  /** The trace ID of the first span of a request. */
  static TraceId traceOf(byte[] request) throws IOException {
    ResourceSpans first = TracesData.parseFrom(request).getResourceSpans(0);
    return TraceId.at(first.getScopeSpans(0).getSpans(0).getTraceId().toByteArray(), 0);
  }

  @Override
  public void close() {
    objects.close();
  }
}
