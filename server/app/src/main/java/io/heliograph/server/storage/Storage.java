package io.heliograph.server.storage;

import io.heliograph.analysis.schedule.DeletedActivity;
import io.heliograph.base.inventory.Finding;
import io.heliograph.base.inventory.Inventory;
import io.heliograph.base.log.LaneRule;
import io.heliograph.base.process.MemoryBudget;
import io.heliograph.base.process.ProcessBudget;
import io.heliograph.consumer.PagedSignalStore;
import io.heliograph.consumer.RowDeletion;
import io.heliograph.consumer.SignalStore;
import io.heliograph.documentstore.DocumentFilter;
import io.heliograph.documentstore.DocumentStore;
import io.heliograph.incidents.store.DeletedQuotes;
import io.heliograph.ingestlog.FrameKind;
import io.heliograph.ingestlog.IngestLog;
import io.heliograph.ingestlog.LogConsumer;
import io.heliograph.ingestlog.ReceivedTimeLog;
import io.heliograph.ingestlog.Signal;
import io.heliograph.ingestlog.file.FileIngestLog;
import io.heliograph.ingestlog.file.FileIngestLogConfig;
import io.heliograph.logindex.LogIndex;
import io.heliograph.logindex.LogIndexConfig;
import io.heliograph.metricstore.BlockThreads;
import io.heliograph.metricstore.MetricStore;
import io.heliograph.metricstore.MetricStoreConfig;
import io.heliograph.profilestore.ProfileStore;
import io.heliograph.profilestore.ProfileStoreConfig;
import io.heliograph.query.QueryService;
import io.heliograph.query.promql.SeriesThinner;
import io.heliograph.server.config.Role;
import io.heliograph.storage.RetentionGuard;
import io.heliograph.storage.engine.lane.LaneThreads;
import io.heliograph.storage.engine.stripe.PageStoreEnvironment;
import io.heliograph.storage.page.ColumnCache;
import io.heliograph.storage.remote.RemoteObjects;
import io.heliograph.tracestore.TraceStore;
import io.heliograph.tracestore.TraceStoreConfig;
import io.heliograph.upgrade.documents.DocumentShapes;
import io.heliograph.upgrade.documents.ManifestSecrets;
import java.io.Closeable;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import java.util.function.LongUnaryOperator;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The contents of the data directory: the stores and the ingest log that they consume. This class
 * is passive; agents feed the stores from the log.
 *
 * <p>Thread-safe.
 */
public final class Storage implements AutoCloseable {

  private final Closeables open;
  private final Path root;
  private final Inventories inventories;
  private final Signals signals;
  private final DocumentStore documents;
  private final IngestLog ingestLog;
  private final LongUnaryOperator receivedTime;
  private final IngestLog underlyingLog;
  private final RetentionGuard guard;
  private final ColumnCache columnCache;

  /**
   * The configuration of the log and the stores.
   *
   * @param liveRowsBytes memory that spans, log records and samples may take before they are in a
   *     page
   * @param columnCacheBytes memory for decompressed columns of spans and log records
   */
  public record Config(
      FileIngestLogConfig ingestLog,
      TraceStoreConfig traces,
      LogIndexConfig logs,
      MetricStoreConfig metrics,
      ProfileStoreConfig profiles,
      long liveRowsBytes,
      long columnCacheBytes) {}

  /**
   * Resources that the caller owns, and closes after the storage.
   *
   * @param clock wall time
   * @param nanoTime monotonic time
   * @param random a source of random numbers, which must not be guessable by clients
   * @param lanes the threads that index spans and log records, seal their partitions and delete
   *     rows
   * @param blocks write and merge metric blocks
   * @param pagesAtOnce the maximum number of pages that a search evaluates concurrently
   * @param remote provides the data that was evicted from the local disk
   * @param guard the trusted time and the free disk space
   * @param receivedTime corrects the received times of frames that are appended
   */
  public record Environment(
      InstantSource clock,
      LongSupplier nanoTime,
      RandomGenerator random,
      LaneThreads lanes,
      BlockThreads blocks,
      int pagesAtOnce,
      RemoteObjects remote,
      RetentionGuard guard,
      LongUnaryOperator receivedTime) {

    /** An environment with one executor for all work on metric blocks. */
    public Environment(
        InstantSource clock,
        LongSupplier nanoTime,
        RandomGenerator random,
        LaneThreads lanes,
        Executor blocks,
        int pagesAtOnce,
        RemoteObjects remote,
        RetentionGuard guard,
        LongUnaryOperator receivedTime) {
      this(
          clock,
          nanoTime,
          random,
          lanes,
          BlockThreads.of(blocks),
          pagesAtOnce,
          remote,
          guard,
          receivedTime);
    }
  }

  /** The store of each signal. */
  private record Signals(
      TraceStore traces, LogIndex logs, MetricStore metrics, ProfileStore profiles) {
    SignalStore of(Signal signal) {
      return switch (signal) {
        case TRACES -> traces;
        case LOGS -> logs;
        case METRICS -> metrics;
        case PROFILES -> profiles;
      };
    }

    List<SignalStore> all() {
      return Stream.of(Signal.values()).map(this::of).toList();
    }

    List<PagedSignalStore<?>> paged() {
      List<PagedSignalStore<?>> paged = new ArrayList<>();
      for (SignalStore store : all()) {
        if (store instanceof PagedSignalStore<?> pages) {
          paged.add(pages);
        }
      }
      return paged;
    }

    List<LogConsumer> consumersAnd(DocumentStore documents) {
      return Stream.concat(
              all().stream().map(SignalStore::consumer), Stream.of(documents.consumer()))
          .toList();
    }
  }

  private Storage(
      Closeables open,
      Inventories inventories,
      Signals signals,
      DocumentStore documents,
      IngestLog log,
      ColumnCache columnCache,
      Environment environment) {
    this.open = open;
    this.root = inventories.root();
    this.inventories = inventories;
    this.signals = signals;
    this.documents = documents;
    this.underlyingLog = log;
    this.receivedTime = environment.receivedTime();
    this.ingestLog = new ReceivedTimeLog(log, receivedTime);
    this.guard = environment.guard();
    this.columnCache = columnCache;
  }

  /** Opens the log once the stores are open. */
  public interface LogOpener {
    IngestLog open(List<LogConsumer> stores, Inventories inventories);
  }

  /**
   * Opens the stores and a local log. On failure, closes everything opened so far.
   *
   * @throws io.heliograph.server.config.ConfigException when the directory is in use or cannot be
   *     written
   * @throws io.heliograph.base.file.StorageException when its content cannot be read
   */
  public static Storage open(Config config, Path root, Environment environment) {
    return Closeables.opening(open -> {
      DataDirectory directory = open.add(DataDirectory.open(root));
      return open(config, directory, environment, localLog(config, directory, environment), open);
    });
  }

  /** Opens the stores with any log, in a directory that the caller closes afterwards. */
  public static Storage open(
      Config config, DataDirectory directory, Environment environment, LogOpener log) {
    return Closeables.opening(open -> open(config, directory, environment, log, open));
  }

  /** Opens the log in the directory's local files. */
  public static LogOpener localLog(
      Config config, DataDirectory directory, Environment environment) {
    return (stores, inventories) -> {
      inventories.requireNone(inventories.lostFrames(stores));
      return openLog(
          config, directory, environment, stores, inventories.of(DataSnapshots.INGEST_LOG));
    };
  }

  /** Opens the local log, whatever it has lost. */
  public static IngestLog openLog(
      Config config,
      DataDirectory directory,
      Environment environment,
      List<LogConsumer> stores,
      Inventory inventory) {
    // No new frame may reuse an offset that a store has passed, even if the disk lost data.
    long nextOffsetMin = stores.stream().mapToLong(store -> store.passedOffset(0)).max().orElse(0);
    return FileIngestLog.open(
        config.ingestLog(),
        directory.ingestLog(),
        nextOffsetMin,
        environment.random(),
        environment.nanoTime(),
        inventory);
  }

  private static Storage open(
      Config config,
      DataDirectory directory,
      Environment environment,
      LogOpener log,
      Closeables open) {
    Inventories inventories = Inventories.open(directory.root());
    inventories.requireNone(inventories.problems().stream().filter(Finding::isOfManifest).toList());
    environment.guard().drops().load(directory.root().resolve(DataSnapshots.SIZE_DROPS));
    InstantSource clock = environment.clock();
    LongSupplier nanoTime = environment.nanoTime();
    MemoryBudget liveRows = ProcessBudget.MEMORY.part(config.liveRowsBytes());
    open.add((Closeable) liveRows::releaseAll);
    PageStoreEnvironment pages =
        new PageStoreEnvironment(
            clock,
            nanoTime,
            liveRows,
            environment.lanes(),
            environment.pagesAtOnce(),
            environment.remote(),
            environment.guard(),
            new ColumnCache(config.columnCacheBytes()));
    TraceStore traces =
        open.add(
            TraceStore.open(
                config.traces(),
                directory.store(Signal.TRACES),
                pages.with(inventories.of(Signal.TRACES.label()))));
    LogIndex logs =
        open.add(
            LogIndex.open(
                config.logs(),
                directory.store(Signal.LOGS),
                pages.with(inventories.of(Signal.LOGS.label()))));

    MetricStore metrics =
        open.add(
            MetricStore.open(
                config.metrics(),
                directory.store(Signal.METRICS),
                clock,
                environment.blocks(),
                environment.remote(),
                environment.guard(),
                SeriesThinner.COMPILER,
                inventories.of(Signal.METRICS.label())));
    long passedOffset =
        Stream.of(traces, logs, metrics)
            .mapToLong(store -> store.consumer().checkpointedOffset(0))
            .max()
            .orElseThrow();
    if (passedOffset > 0 && inventories.isNew(Signal.PROFILES.label())) {
      ProfileStore.createAt(directory.store(Signal.PROFILES), passedOffset);
    }
    ProfileStore profiles =
        open.add(
            ProfileStore.open(
                config.profiles(),
                directory.store(Signal.PROFILES),
                pages.with(inventories.of(Signal.PROFILES.label()))));
    DocumentStore documents =
        open.add(
            DocumentStore.open(
                directory.documents(),
                nanoTime,
                environment.guard().disk(),
                new ManifestSecrets(),
                new DocumentShapes(),
                Storage::deletionInDocuments,
                inventories.of(DataSnapshots.DOCUMENTS)));
    Signals signals = new Signals(traces, logs, metrics, profiles);
    signals.paged().forEach(store -> store.rollups().declare(RollupUpdates.kinds(store.signal())));
    IngestLog ingestLog = open.add(log.open(signals.consumersAnd(documents), inventories));
    return new Storage(
        open, inventories, signals, documents, ingestLog, pages.columnCache(), environment);
  }

  private static DocumentFilter deletionInDocuments(RowDeletion deletion) {
    DocumentFilter quotes = new DeletedQuotes(deletion);
    return deletion.signal() == Signal.TRACES
        ? new DeletedActivity(
            deletion.filter(), deletion.startUnixNanos(), deletion.endUnixNanos(), quotes)
        : quotes;
  }

  public Path root() {
    return root;
  }

  public Inventories inventories() {
    return inventories;
  }

  public IngestLog ingestLog() {
    return ingestLog;
  }

  /** The receive time that the log records for a frame with this reading of the wall clock. */
  public long receivedTime(long stampedUnixNanos) {
    return receivedTime.applyAsLong(stampedUnixNanos);
  }

  /** The log in files or in Kafka itself. Frames are appended to {@link #ingestLog} instead. */
  public IngestLog underlyingLog() {
    return underlyingLog;
  }

  public RetentionGuard guard() {
    return guard;
  }

  public ColumnCache columnCache() {
    return columnCache;
  }

  public TraceStore traces() {
    return signals.traces;
  }

  public LogIndex logs() {
    return signals.logs;
  }

  public MetricStore metrics() {
    return signals.metrics;
  }

  public ProfileStore profiles() {
    return signals.profiles;
  }

  public DocumentStore documents() {
    return documents;
  }

  public SignalStore store(Signal signal) {
    return signals.of(signal);
  }

  /** The store of every signal. Code that concerns all telemetry iterates over this list. */
  public List<SignalStore> signalStores() {
    return signals.all();
  }

  /** The signals' stores that keep rows in pages. */
  public List<PagedSignalStore<?>> pageStores() {
    return signals.paged();
  }

  /** The tenants that count towards the limit of a signal's store. */
  public Collection<String> tenants(Signal signal) {
    return store(signal).admittedTenants();
  }

  /** Each store's size on the disk, for all tenants, by its name as a consumer. */
  public Map<String, Long> sizesBytes() {
    Map<String, Long> sizes = new HashMap<>();
    signalStores().forEach(store -> sizes.put(store.consumer().name(), store.sizeBytes()));
    sizes.put(
        documents.consumer().name(),
        documents.tenants().stream()
            .mapToLong(tenant -> documents.statistics(tenant).sizeBytes())
            .sum());
    return sizes;
  }

  /** The lane rule of each store that has lanes, by consumer name. */
  public Map<String, LaneRule> laneRules() {
    return pageStores().stream()
        .map(PagedSignalStore::consumer)
        .filter(consumer -> consumer.kinds().contains(FrameKind.LANES))
        .collect(Collectors.toMap(LogConsumer::name, consumer -> consumer.store().laneRule()));
  }

  /** The stores, for the query service. */
  public QueryService.Stores stores() {
    return new QueryService.Stores(traces(), logs(), metrics(), profiles(), documents);
  }

  /** The stores as log consumers. */
  public List<LogConsumer> consumers() {
    return signals.consumersAnd(documents);
  }

  /** The consumers that a server feeds. A receiver's other stores stay empty. */
  public static List<LogConsumer> consumersOf(Role role, List<LogConsumer> all) {
    return all.stream()
        .filter(store -> role != Role.RECEIVER || store.name().equals(DocumentStore.NAME))
        .toList();
  }

  /** Stops the log, then checkpoints the stores. Idempotent. */
  @Override
  public void close() {
    open.close();
  }
}
