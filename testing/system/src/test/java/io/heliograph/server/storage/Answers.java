package io.heliograph.server.storage;

import com.google.protobuf.InvalidProtocolBufferException;
import io.heliograph.base.process.MemoryBudget;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.base.warning.Warning;
import io.heliograph.logindex.LogSearch;
import io.heliograph.logindex.result.LogResultEntry;
import io.heliograph.logindex.result.LogSearchResult;
import io.heliograph.metricstore.SeriesQuery;
import io.heliograph.metricstore.SeriesReadResult;
import io.heliograph.metricstore.series.OtlpSeriesWriter;
import io.heliograph.server.NumberedRequests;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.tracestore.read.TraceRead;
import io.heliograph.tracestore.search.TraceOrder;
import io.heliograph.tracestore.search.TraceSearch;
import io.heliograph.tracestore.search.TraceSearchResult;
import io.heliograph.tracestore.search.TraceSummary;
import io.opentelemetry.proto.logs.v1.LogRecord;
import io.opentelemetry.proto.metrics.v1.MetricsData;
import io.opentelemetry.proto.trace.v1.TracesData;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The results of querying all of a tenant's data: the complete items of {@link NumberedRequests}
 * and any warnings.
 *
 * @param items spans, log records, points and documents, by number
 * @param warnings why results are incomplete
 */
record Answers(List<Map<Long, String>> items, List<String> warnings) {

  static Answers read(Storage storage, String tenant) {
    Answers answers =
        new Answers(
            List.of(new TreeMap<>(), new TreeMap<>(), new TreeMap<>(), new TreeMap<>()),
            new ArrayList<>());
    try (SearchBudget budget = SearchBudget.unlimited(new MemoryBudget(256L << 20), () -> 0)) {
      answers.addSpans(storage, tenant, budget);
      answers.addRecords(storage, tenant, budget);
      answers.addPoints(storage, tenant, budget);
      answers
          .items
          .get(3)
          .putAll(NumberedDocuments.read(storage.documents(), tenant, answers.warnings));
    } catch (InvalidProtocolBufferException e) {
      throw new AssertionError(e);
    }
    return answers;
  }

  private void addSpans(Storage storage, String tenant, SearchBudget budget)
      throws InvalidProtocolBufferException {
    TraceSearch everything =
        new TraceSearch(TimeRange.ALL, Filter.ALL, TraceOrder.NEWEST, TraceSearch.LIMIT_MAX, "");
    TraceSearchResult found = storage.traces().search(TenantScope.all(tenant), everything, budget);
    warnings.addAll(Warning.texts(found.outcome().warnings()));
    for (TraceSummary trace : found.traces()) {
      ByteArrayOutputStream parts = new ByteArrayOutputStream();
      TraceRead read =
          storage.traces().trace(TenantScope.all(tenant), trace.traceId(), budget, parts::write);
      warnings.addAll(Warning.texts(read.outcome().warnings()));
      TracesData.parseFrom(parts.toByteArray()).getResourceSpansList().stream()
          .flatMap(resource -> resource.getScopeSpansList().stream())
          .flatMap(scope -> scope.getSpansList().stream())
          .forEach(span -> items.get(0).put(NumberedRequests.item(span), span.toString()));
    }
  }

  private void addRecords(Storage storage, String tenant, SearchBudget budget)
      throws InvalidProtocolBufferException {
    LogSearchResult found =
        storage
            .logs()
            .search(
                TenantScope.all(tenant),
                LogSearch.oldest(TimeRange.ALL, Filter.ALL, LogSearch.LIMIT_MAX),
                budget);
    warnings.addAll(Warning.texts(found.statistics().warnings()));
    for (LogResultEntry entry : found.batch().entries()) {
      LogRecord log = LogRecord.parseFrom(entry.message().toArray());
      items.get(1).put(NumberedRequests.item(log.getBody()), log.toString());
    }
  }

  private void addPoints(Storage storage, String tenant, SearchBudget budget)
      throws InvalidProtocolBufferException {
    List<byte[]> series = new ArrayList<>();
    SeriesReadResult found =
        storage
            .metrics()
            .readSeries(
                TenantScope.all(tenant),
                new SeriesQuery(Filter.ALL, 0, Long.MAX_VALUE, Integer.MAX_VALUE, false),
                budget,
                (one, points) -> series.add(OtlpSeriesWriter.metricsData(one, points)));
    warnings.addAll(Warning.texts(found.statistics().warnings()));
    for (byte[] message : series) {
      MetricsData.parseFrom(message).getResourceMetricsList().stream()
          .flatMap(resource -> resource.getScopeMetricsList().stream())
          .flatMap(scope -> scope.getMetricsList().stream())
          .flatMap(metric -> metric.getGauge().getDataPointsList().stream())
          .forEach(point -> items.get(2).put(NumberedRequests.item(point), point.toString()));
    }
  }
}
