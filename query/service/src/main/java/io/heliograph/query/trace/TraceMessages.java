package io.heliograph.query.trace;

import io.heliograph.api.v1.AttributeValue;
import io.heliograph.api.v1.FoundSpan;
import io.heliograph.api.v1.Operation;
import io.heliograph.api.v1.Service;
import io.heliograph.api.v1.ServiceShare;
import io.heliograph.api.v1.Spanset;
import io.heliograph.api.v1.TraceSummary;
import io.heliograph.query.call.ParallelParts.Found;
import io.heliograph.query.filter.ValueMessages;
import io.heliograph.storage.filter.Field;
import io.heliograph.tracestore.catalogue.AttributeValueCount;
import io.heliograph.tracestore.catalogue.OperationCount;
import io.heliograph.tracestore.catalogue.ServiceCount;
import io.heliograph.tracestore.search.TraceSearchResult;
import io.heliograph.tracestore.span.SpanId;
import java.util.List;

/** Converts the trace store's results to API messages. */
public final class TraceMessages {

  private TraceMessages() {}

  /** Converts a search result to one part of a larger response. */
  public static Found<List<TraceSummary>> found(TraceSearchResult result) {
    return Found.of(
        result.traces().stream().map(TraceMessages::summary).toList(), result.outcome().warnings());
  }

  /** A trace's entry in a list of traces. */
  public static TraceSummary summary(io.heliograph.tracestore.search.TraceSummary summary) {
    TraceSummary.Builder message =
        TraceSummary.newBuilder()
            .setTraceId(summary.traceId().toString())
            .setRootService(summary.rootService())
            .setRootOperation(summary.rootOperation())
            .setHasRoot(summary.hasRoot())
            .setStartUnixNano(summary.startUnixNanos())
            .setEndUnixNano(summary.endUnixNanos())
            .setSpanCount(summary.spanCount())
            .setErrorCount(summary.errorCount())
            .setOrphanCount(summary.orphanCount())
            .setMatchedCount(summary.matchedCount());
    for (var share : summary.services()) {
      message.addServices(
          ServiceShare.newBuilder()
              .setService(share.service())
              .setSpanCount(share.spanCount())
              .setErrorCount(share.errorCount())
              .setDurationNanos(share.durationNanos())
              .setCriticalPathNanos(share.criticalPathNanos()));
    }
    for (SpanId spanId : summary.matchedSpanIds()) {
      message.addMatchedSpanIds(spanId.toString());
    }
    return message.build();
  }

  /**
   * The entry of a trace that a TraceQL query matched. The store's summary counts the spans that
   * match the search's filter, which only selects candidates for the query. The matched count and
   * IDs therefore come from the spansets instead.
   *
   * @param spansets the matching spansets. A span is in at most one, so their counts can be added
   */
  static TraceSummary summary(
      io.heliograph.tracestore.search.TraceSummary summary, List<Spanset> spansets) {
    return summary(summary).toBuilder()
        .addAllSpansets(spansets)
        .setMatchedCount(spansets.stream().mapToInt(Spanset::getMatchedCount).sum())
        .clearMatchedSpanIds()
        .addAllMatchedSpanIds(
            spansets.stream()
                .flatMap(spanset -> spanset.getSpansList().stream())
                .map(FoundSpan::getSpanId)
                .distinct()
                .limit(io.heliograph.tracestore.search.TraceSummary.MATCHED_SPANS_MAX)
                .toList())
        .build();
  }

  static Service service(ServiceCount service) {
    return Service.newBuilder()
        .setName(service.name())
        .setSpanCount(service.spanCount())
        .setErrorCount(service.errorCount())
        .build();
  }

  static Operation operation(OperationCount operation) {
    return Operation.newBuilder()
        .setService(operation.service())
        .setName(operation.name())
        .setKindValue(operation.kind())
        .setSpanCount(operation.spanCount())
        .setErrorCount(operation.errorCount())
        .build();
  }

  static AttributeValue value(Field field, AttributeValueCount value) {
    return AttributeValue.newBuilder()
        .setValue(ValueMessages.of(field, value.value()))
        .setCount(value.spanCount())
        .build();
  }
}
