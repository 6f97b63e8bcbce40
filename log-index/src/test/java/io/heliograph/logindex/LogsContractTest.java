package io.heliograph.logindex;

import io.heliograph.base.process.MemoryBudget;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.base.warning.Warning;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.ingestlog.LogConsumer;
import io.heliograph.ingestlog.LogConsumerContractTest;
import io.heliograph.ingestlog.Signal;
import io.heliograph.logindex.result.LogBatch;
import io.heliograph.logindex.result.LogSearchResult;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.engine.stripe.PageStoreEnvironment;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.testkit.VirtualClock;
import io.opentelemetry.proto.logs.v1.LogRecord;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The log index as a consumer of the log. */
class LogsContractTest extends LogConsumerContractTest {

  private static final List<String> TENANTS = List.of("tenant-0", "tenant-1", "tenant-2");
  private static final int RECORDS = 12;

  @Override
  protected IngestFrame frame(long number, long receivedUnixNanos) {
    List<LogRecord> records = new ArrayList<>();
    for (int i = 0; i < RECORDS; i++) {
      records.add(
          LogRecord.newBuilder()
              .setTimeUnixNano(receivedUnixNanos - 1_000_000L * i)
              .setBody(Requests.text("line " + number + "." + i))
              .build());
    }
    byte[] payload = Requests.of("service-" + number % 5, records).toByteArray();
    return new IngestFrame(
        Signal.LOGS,
        TENANTS.get((int) (number % TENANTS.size())),
        receivedUnixNanos,
        IngestFrame.OTLP_PROTOBUF,
        payload,
        0,
        payload.length);
  }

  @Override
  protected OpenStore open(Path directory, VirtualClock clock) {
    MemoryBudget memory = new MemoryBudget(256 << 20);
    return new OpenLogs(
        LogIndex.open(
            SmallConfig.of(50, Duration.ofMinutes(1)),
            directory,
            PageStoreEnvironment.onConsumerThread(
                clock, clock::nanoTime, memory, Runnable::run, 4)),
        memory);
  }

  private record OpenLogs(LogIndex index, MemoryBudget memory) implements OpenStore {

    @Override
    public LogConsumer consumer() {
      return index.consumer();
    }

    private LogSearchResult search(String tenant, TimeRange range) {
      try (SearchBudget budget = SearchBudget.unlimited(memory, System::nanoTime)) {
        return index.search(
            TenantScope.all(tenant), LogSearch.newest(range, Filter.ALL, 1_000), budget);
      }
    }

    /** Each tenant's lines, sorted. */
    @Override
    public Object content() {
      Map<String, List<String>> content = new TreeMap<>();
      for (String tenant : TENANTS) {
        LogBatch found = search(tenant, TimeRange.ALL).batch();
        content.put(tenant, Requests.bodies(found).stream().sorted().toList());
      }
      return content;
    }

    @Override
    public List<String> missing(long startUnixNanos, long endUnixNanos) {
      return Warning.texts(
          search(TENANTS.getFirst(), new TimeRange(startUnixNanos, endUnixNanos))
              .statistics()
              .warnings());
    }

    @Override
    public void close() {
      index.close();
    }
  }
}
