package io.heliograph.bench.lanes;

import com.google.common.collect.ImmutableMap;
import com.sun.management.OperatingSystemMXBean;
import com.sun.management.ThreadMXBean;
import io.heliograph.bench.data.DataSet;
import io.heliograph.bench.data.Requests;
import io.heliograph.bench.process.CpuTime;
import io.heliograph.bench.process.DirectoryTree;
import io.heliograph.bench.process.ServerCommandLine;
import io.heliograph.bench.query.Samples;
import io.heliograph.bench.result.Figure;
import io.heliograph.bench.result.Section;
import io.heliograph.bench.server.ServerUnderTest;
import io.heliograph.ingestlog.IngestLog;
import io.heliograph.ingestlog.Signal;
import io.heliograph.storage.UnixNanos;
import io.heliograph.storage.budget.MemoryBudget;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.filter.Field;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.filter.Value;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.tracestore.TraceStore;
import io.heliograph.tracestore.search.SpanScan;
import io.heliograph.tracestore.search.TraceOrder;
import io.heliograph.tracestore.search.TraceSearch;
import io.heliograph.tracestore.span.TraceId;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Replays the same backlog of spans with different numbers of lanes (indexing workers), both in a
 * warm standalone store and in a newly started server. Confined to one thread.
 */
public final class LanesBench {

  private static final String TENANT = "default";
  private static final Filter ERRORS = Filter.equal(Field.intrinsic("status"), Value.of("error"));

  /** For each lane count, the warm-up replays one in this many of the backlog's frames. */
  private static final int WARM_UP_DIVISOR = 6;

  private static final int TRACES_READ = 400;
  private static final int SEARCHES = 40;

  /** The rounds of each read, alternating between stores. The first round is not measured. */
  private static final int READ_ROUNDS = 3;

  /** The roles of threads, by the prefix of their names. */
  private static final ImmutableMap<String, String> THREADS =
      ImmutableMap.of(
          "consumer-trace", "the consumer of spans",
          "lane", "the lanes",
          "consumer-metri", "the metric store",
          "C2 Compiler", "the compiler C2",
          "VM Thread", "the collector");

  private final ServerCommandLine command;
  private final Path work;
  private final MemoryBudget memory = new MemoryBudget(256L << 20);

  /** The time and memory that this process has used. */
  private record Used(long wallNanos, long cpuNanos, long allocatedBytes) {

    static Used now() {
      return new Used(
          System.nanoTime(),
          ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getProcessCpuTime(),
          ManagementFactory.getPlatformMXBean(ThreadMXBean.class).getTotalThreadAllocatedBytes());
    }

    static Used by(Runnable work) {
      Used before = now();
      work.run();
      Used after = now();
      return new Used(
          after.wallNanos - before.wallNanos,
          after.cpuNanos - before.cpuNanos,
          after.allocatedBytes - before.allocatedBytes);
    }
  }

  /**
   * @param work an empty directory
   */
  public LanesBench(ServerCommandLine command, Path work) {
    this.command = command;
    this.work = work;
  }

  /** Measures each lane count. */
  public List<Section> run(Requests spans, List<Integer> lanes)
      throws IOException, InterruptedException {
    List<SpanBacklog> backlogs = new ArrayList<>();
    for (int count : lanes) {
      System.err.println("lanes: writing the backlog for " + count);
      backlogs.add(SpanBacklog.write(command, work.resolve("server-" + count), count, spans));
    }
    for (SpanBacklog backlog : backlogs) {
      try (IngestLog log = backlog.openLog();
          ReplayedStore store = new ReplayedStore(work.resolve("warm-up-" + backlog.lanes()))) {
        store.replay(log, log.endOffset(0) / WARM_UP_DIVISOR);
      }
    }
    List<Figure> ofStore = new ArrayList<>();
    for (SpanBacklog backlog : backlogs) {
      ofStore.addAll(replayInStore(backlog));
    }
    List<Figure> reads = read(backlogs, Samples.traceIds(spans, TRACES_READ));
    List<Figure> ofServer = new ArrayList<>();
    for (SpanBacklog backlog : backlogs) {
      if (backlog.lanes() <= Runtime.getRuntime().availableProcessors()) {
        ofServer.addAll(replayInServer(backlog));
      }
    }
    String size =
        String.format(
            Locale.ROOT, "%,d spans in %,d frames", backlogs.getFirst().spans(), spans.size());
    return List.of(
        new Section(
            "The store alone, warm",
            ofStore,
            List.of(size + ", from the log's files until they are committed.")),
        new Section(
            "CPU of reads",
            reads,
            List.of("In the same process. Whole traces are those of the last half hour.")),
        new Section(
            "A server, from its start",
            ofServer,
            List.of(
                "Measured until a strong read returns. The JVM compiles meanwhile, and the metric store counts the same spans.")));
  }

  private Path storeOf(SpanBacklog backlog) {
    return work.resolve("store-" + backlog.lanes());
  }

  private List<Figure> replayInStore(SpanBacklog backlog) throws IOException {
    System.err.println("lanes: the store with " + backlog.lanes());
    Used usage;
    try (IngestLog log = backlog.openLog();
        ReplayedStore store = new ReplayedStore(storeOf(backlog))) {
      usage = Used.by(() -> store.replay(log, log.endOffset(0)));
    }
    System.err.println("lanes: " + usage);
    double spans = (double) backlog.spans();
    return List.of(
        figure(backlog, "replayed", spans * 1e9 / usage.wallNanos(), "spans/s"),
        figure(backlog, "CPU per span", usage.cpuNanos() / 1e3 / spans, "µs"),
        figure(backlog, "allocation per span", usage.allocatedBytes() / spans, "B"),
        figure(backlog, "disk per span", DirectoryTree.sizeBytes(storeOf(backlog)) / spans, "B"));
  }

  private List<Figure> read(List<SpanBacklog> backlogs, List<String> traceIds) {
    List<TraceId> traces = traceIds.stream().map(TraceId::ofHex).toList();
    long now = UnixNanos.of(Instant.now());
    TimeRange latest = new TimeRange(now - DataSet.SPAN.toNanos(), now);
    SpanScan wholeTraces = new SpanScan(latest, ERRORS, SpanScan.Extent.TRACES);
    TraceSearch newest = new TraceSearch(TimeRange.ALL, ERRORS, TraceOrder.NEWEST, 20, "");
    List<Read> reads =
        List.of(
            new Read(
                "whole traces with an error",
                1,
                (store, number, budget) -> store.scan(TENANT, wholeTraces, budget, rows -> {})),
            new Read(
                "newest 20 traces with an error",
                SEARCHES,
                (store, number, budget) -> store.search(TENANT, newest, budget)),
            new Read(
                "trace by ID",
                traces.size(),
                (store, number, budget) ->
                    store.trace(
                        TENANT, traces.get(number), budget, (bytes, offset, length) -> {})));
    List<ReplayedStore> stores =
        backlogs.stream().map(this::storeOf).map(ReplayedStore::new).toList();
    try {
      List<Figure> figures = new ArrayList<>();
      for (Read read : reads) {
        double[] millis = cpuMillis(read, stores);
        for (int i = 0; i < millis.length; i++) {
          figures.add(figure(backlogs.get(i), read.name(), millis[i], "ms"));
        }
      }
      return figures;
    } finally {
      stores.forEach(ReplayedStore::close);
    }
  }

  /** A query that runs {@code times} times per round. */
  private record Read(String name, int times, Query query) {}

  private interface Query {
    void execute(TraceStore store, int number, SearchBudget budget);
  }

  private double[] cpuMillis(Read read, List<ReplayedStore> stores) {
    double[] millis = new double[stores.size()];
    for (int round = 0; round < READ_ROUNDS; round++) {
      for (int i = 0; i < millis.length; i++) {
        TraceStore store = stores.get(i).store();
        Used usage = Used.by(() -> execute(read, store));
        millis[i] += round == 0 ? 0 : usage.cpuNanos() / 1e6 / read.times() / (READ_ROUNDS - 1);
      }
    }
    return millis;
  }

  private void execute(Read read, TraceStore store) {
    for (int number = 0; number < read.times(); number++) {
      try (SearchBudget budget = SearchBudget.unlimited(memory, System::nanoTime)) {
        read.query().execute(store, number, budget);
      }
    }
  }

  private List<Figure> replayInServer(SpanBacklog backlog)
      throws IOException, InterruptedException {
    System.err.println("lanes: a server with " + backlog.lanes());
    long startNanos = System.nanoTime();
    try (ServerUnderTest server = backlog.start(command)) {
      server.awaitApplied(Signal.TRACES);
      double spans = (double) backlog.spans();
      List<Figure> figures = new ArrayList<>();
      figures.add(
          figure(backlog, "replayed", spans * 1e9 / (System.nanoTime() - startNanos), "spans/s"));
      figures.add(
          figure(backlog, "CPU per span", server.process().cpuTime().nanos() / 1e3 / spans, "µs"));
      Map<String, CpuTime> threads = server.process().threadTimes().byName();
      THREADS.forEach((prefix, name) -> {
        long nanos =
            threads.entrySet().stream()
                .filter(kind -> kind.getKey().startsWith(prefix))
                .mapToLong(kind -> kind.getValue().nanos())
                .sum();
        figures.add(figure(backlog, "of it " + name, nanos / 1e3 / spans, "µs"));
      });
      return figures;
    }
  }

  private static Figure figure(SpanBacklog backlog, String measure, double value, String unit) {
    String subject = backlog.lanes() + (backlog.lanes() == 1 ? " lane" : " lanes");
    return Figure.of(subject, measure, value, unit);
  }
}
