package io.heliograph.tracestore;

import io.heliograph.base.process.MemoryBudget;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.base.warning.Warning;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.ingestlog.LogConsumer;
import io.heliograph.ingestlog.LogConsumerContractTest;
import io.heliograph.ingestlog.Signal;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.engine.stripe.PageStoreEnvironment;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.testkit.VirtualClock;
import io.heliograph.tracestore.search.TraceOrder;
import io.heliograph.tracestore.search.TraceSearch;
import io.heliograph.tracestore.search.TraceSearchResult;
import io.heliograph.tracestore.search.TraceSummary;
import io.heliograph.tracestore.span.TraceId;
import io.opentelemetry.proto.trace.v1.Span;
import java.io.ByteArrayOutputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** The store of spans as a consumer of the log. */
class TracesContractTest extends LogConsumerContractTest {

  private static final List<String> TENANTS = List.of("tenant-0", "tenant-1", "tenant-2");

  /** Spans of neighbouring frames are of one trace. */
  private static final int FRAMES_OF_A_TRACE = 9;

  private static final int SPANS = 12;

  @Override
  protected IngestFrame frame(long number, long receivedUnixNanos) {
    List<Span> spans = new ArrayList<>();
    for (int i = 0; i < SPANS; i++) {
      long start = receivedUnixNanos - 1_000_000L * (i + 1);
      spans.add(
          TestSpans.span(1 + number / FRAMES_OF_A_TRACE, SPANS * number + i + 1, 0).toBuilder()
              .setStartTimeUnixNano(start)
              .setEndTimeUnixNano(start + 1_000)
              .build());
    }
    byte[] payload = TestSpans.request("service-" + number % 5, spans).toByteArray();
    return new IngestFrame(
        Signal.TRACES,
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
    return new OpenTraces(
        TraceStore.open(
            TestStore.SMALL,
            directory,
            PageStoreEnvironment.onConsumerThread(
                clock, clock::nanoTime, memory, Runnable::run, 4)),
        memory);
  }

  private record OpenTraces(TraceStore store, MemoryBudget memory) implements OpenStore {

    @Override
    public LogConsumer consumer() {
      return store.consumer();
    }

    private TraceSearchResult search(String tenant, TimeRange range) {
      try (SearchBudget budget = SearchBudget.unlimited(memory, System::nanoTime)) {
        return store.search(
            TenantScope.all(tenant),
            new TraceSearch(range, Filter.ALL, TraceOrder.NEWEST, TraceSearch.LIMIT_MAX, ""),
            budget);
      }
    }

    private Set<SentSpan> spans(String tenant, TraceId trace) {
      ByteArrayOutputStream bytes = new ByteArrayOutputStream();
      try (SearchBudget budget = SearchBudget.unlimited(memory, System::nanoTime)) {
        store.trace(TenantScope.all(tenant), trace, budget, bytes::write);
      }
      return Set.copyOf(SentSpan.parse(bytes.toByteArray()));
    }

    /** Counts by tenant and trace, which detects duplicates that a set of spans would hide. */
    @Override
    public Object content() {
      Map<String, Map<Object, Object>> content = new TreeMap<>();
      for (String tenant : TENANTS) {
        Map<Object, Object> traces = new TreeMap<>();
        for (TraceSummary trace : search(tenant, TimeRange.ALL).traces()) {
          traces.put(trace.traceId().toString(), spans(tenant, trace.traceId()));
        }
        traces.put("rows", store.storageTotals(tenant).rows());
        content.put(tenant, traces);
      }
      return content;
    }

    @Override
    public List<String> missing(long startUnixNanos, long endUnixNanos) {
      return Warning.texts(
          search(TENANTS.getFirst(), new TimeRange(startUnixNanos, endUnixNanos))
              .outcome()
              .warnings());
    }

    @Override
    public void close() {
      store.close();
    }
  }
}
