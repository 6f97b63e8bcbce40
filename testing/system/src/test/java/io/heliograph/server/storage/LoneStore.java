package io.heliograph.server.storage;

import com.google.protobuf.InvalidProtocolBufferException;
import io.heliograph.base.process.MemoryBudget;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.consumer.PageStoreConsumer;
import io.heliograph.logindex.LogIndex;
import io.heliograph.logindex.LogIndexConfig;
import io.heliograph.logindex.LogSearch;
import io.heliograph.storage.Retention;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.engine.stripe.PageStoreConfig;
import io.heliograph.storage.engine.stripe.PageStoreEnvironment;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.tracestore.TraceStore;
import io.heliograph.tracestore.TraceStoreConfig;
import io.heliograph.tracestore.search.TraceOrder;
import io.heliograph.tracestore.search.TraceSearch;
import io.heliograph.tracestore.search.TraceSummary;
import io.opentelemetry.proto.trace.v1.TracesData;
import java.io.ByteArrayOutputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

/** A standalone row store with small limits. Confined to one thread. */
sealed interface LoneStore {

  /** Opens one of a kind. */
  interface Opening {
    LoneStore open(Path directory, PageStoreEnvironment environment);
  }

  PageStoreConsumer<?> consumer();

  /** All rows of a tenant as text, sorted; the store's count of them comes first. */
  List<String> rows(String tenant);

  private static PageStoreConfig forEver(PageStoreConfig pages) {
    return pages.keeping(Retention.UNLIMITED, pages.maxTenants());
  }

  private static SearchBudget budget() {
    return SearchBudget.unlimited(new MemoryBudget(1 << 30), () -> 0);
  }

  /** Spans. */
  record Spans(TraceStore store) implements LoneStore {

    static LoneStore open(Path directory, PageStoreEnvironment environment) {
      TraceStoreConfig small = SmallStorage.CONFIG.traces();
      TraceStoreConfig config =
          new TraceStoreConfig(small.quietTime(), small.pageSpans(), forEver(small.pages()));
      return new Spans(TraceStore.open(config, directory, environment));
    }

    @Override
    public PageStoreConsumer<?> consumer() {
      return store.consumer();
    }

    @Override
    public List<String> rows(String tenant) {
      TreeSet<String> spans = new TreeSet<>();
      TraceSearch everything =
          new TraceSearch(TimeRange.ALL, Filter.ALL, TraceOrder.NEWEST, TraceSearch.LIMIT_MAX, "");
      try (SearchBudget budget = budget()) {
        for (TraceSummary trace :
            store.search(TenantScope.all(tenant), everything, budget).traces()) {
          ByteArrayOutputStream parts = new ByteArrayOutputStream();
          store.trace(TenantScope.all(tenant), trace.traceId(), budget, parts::write);
          parse(parts).getResourceSpansList().stream()
              .flatMap(resource -> resource.getScopeSpansList().stream())
              .flatMap(scope -> scope.getSpansList().stream())
              .forEach(span -> spans.add(span.toString()));
        }
      }
      List<String> rows = new ArrayList<>(List.of(store.storageTotals(tenant).rows() + " rows"));
      rows.addAll(spans);
      return rows;
    }

    private static TracesData parse(ByteArrayOutputStream parts) {
      try {
        return TracesData.parseFrom(parts.toByteArray());
      } catch (InvalidProtocolBufferException e) {
        throw new AssertionError(e);
      }
    }
  }

  /** Log records. */
  record Records(LogIndex index) implements LoneStore {

    static LoneStore open(Path directory, PageStoreEnvironment environment) {
      LogIndexConfig small = SmallStorage.CONFIG.logs();
      LogIndexConfig config = new LogIndexConfig(small.pageRows(), forEver(small.pages()));
      return new Records(LogIndex.open(config, directory, environment));
    }

    @Override
    public PageStoreConsumer<?> consumer() {
      return index.consumer();
    }

    @Override
    public List<String> rows(String tenant) {
      LogSearch everything = LogSearch.oldest(TimeRange.ALL, Filter.ALL, LogSearch.LIMIT_MAX);
      List<String> rows = new ArrayList<>(List.of(index.storageTotals(tenant).rows() + " rows"));
      try (SearchBudget budget = budget()) {
        index.search(TenantScope.all(tenant), everything, budget).batch().entries().stream()
            .map(entry -> entry.id() + " " + entry.message())
            .sorted()
            .forEach(rows::add);
      }
      return rows;
    }
  }
}
