package io.heliograph.gateway.tempo;

import static java.util.concurrent.TimeUnit.MILLISECONDS;

import io.heliograph.api.v1.NumberRange;
import io.heliograph.api.v1.QueryStatistics;
import io.heliograph.api.v1.SearchTracesRequest;
import io.heliograph.api.v1.SearchTracesResponse;
import io.heliograph.api.v1.TraceServiceGrpc;
import io.heliograph.gateway.bridge.ApiCalls;
import io.heliograph.gateway.tempo.tempopb.SearchMetrics;
import io.heliograph.gateway.tempo.tempopb.SearchRequest;
import io.heliograph.gateway.tempo.tempopb.SearchResponse;
import io.heliograph.query.call.ApiErrors;
import java.util.function.Consumer;

/** Searches for traces, newest first. Confined to the request's thread. */
final class TempoSearch {

  private static final int DEFAULT_TRACES = 20;

  /** Larger searches would take too long. */
  private static final int TRACES_MAX = 10_000;

  private static final int TRACES_PER_CALL = 1_000;
  private static final int SPANS_PER_SET_MAX = 1_000;

  private final ApiCalls calls;
  private final TempoSearchResults results = new TempoSearchResults();

  TempoSearch(ApiCalls calls) {
    this.calls = calls;
  }

  /** Returns all results in one message. */
  SearchResponse all(SearchRequest request) {
    SearchResponse.Builder all = SearchResponse.newBuilder();
    search(request, part -> all.addAllTraces(part.getTracesList()).setMetrics(part.getMetrics()));
    return all.build();
  }

  /**
   * Paginates until the request's limit is reached.
   *
   * @param parts receives each page of results
   */
  void search(SearchRequest request, Consumer<SearchResponse> parts) {
    int limit = ApiErrors.limit("limit", request.getLimit(), DEFAULT_TRACES, TRACES_MAX);
    int remaining = limit;
    SearchTracesRequest.Builder next = call(request).setLimit(Math.min(limit, TRACES_PER_CALL));
    boolean isLast;
    do {
      SearchTracesResponse page =
          calls.unary(
              TraceServiceGrpc.getSearchTracesMethod(),
              next.build(),
              SearchTracesResponse::getStatistics);
      int count = Math.min(page.getTracesCount(), remaining);
      remaining -= count;
      if (remaining == limit) {
        calls.requireWhole();
      }
      isLast =
          remaining == 0 || page.getNextCursor().isEmpty() || !page.getStatistics().getComplete();
      SearchResponse.Builder part =
          SearchResponse.newBuilder().setMetrics(metrics(page.getStatistics(), isLast));
      page.getTracesList().subList(0, count).forEach(trace -> part.addTraces(results.trace(trace)));
      parts.accept(part.build());
      next.setCursor(page.getNextCursor());
    } while (!isLast);
  }

  private static SearchTracesRequest.Builder call(SearchRequest request) {
    int spans = request.getSpansPerSpanSet();
    return SearchTracesRequest.newBuilder()
        .setQuery(
            request.getQuery().isBlank()
                ? PlainTags.query(request.getTagsMap())
                : request.getQuery())
        .setRange(Seconds.range(request.getStart(), request.getEnd()))
        .setDurationNanos(duration(request))
        .setSpansPerSpanset(spans <= 0 ? SPANS_PER_SET_MAX : Math.min(spans, SPANS_PER_SET_MAX));
  }

  private static NumberRange duration(SearchRequest request) {
    NumberRange.Builder nanos =
        NumberRange.newBuilder()
            .setMin(MILLISECONDS.toNanos(Integer.toUnsignedLong(request.getMinDurationMs())));
    if (request.getMaxDurationMs() != 0) {
      nanos.setMax(MILLISECONDS.toNanos(Integer.toUnsignedLong(request.getMaxDurationMs())));
    }
    return nanos.build();
  }

  /** Search statistics. Clients show job progress, so one job stays open until the last page. */
  static SearchMetrics metrics(QueryStatistics statistics, boolean isLast) {
    return SearchMetrics.newBuilder()
        .setInspectedBytes(statistics.getBytesDecoded())
        .setTotalBlocks(statistics.getPartitions())
        .setCompletedJobs(1)
        .setTotalJobs(isLast ? 1 : 2)
        .build();
  }
}
