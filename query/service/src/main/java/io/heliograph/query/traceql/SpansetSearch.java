package io.heliograph.query.traceql;

import com.google.common.collect.Sets;
import io.heliograph.api.v1.FoundSpan;
import io.heliograph.api.v1.Spanset;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.page.RowSet;
import io.heliograph.traceql.evaluation.IntervalSpans;
import io.heliograph.traceql.evaluation.SpansetMatches;
import io.heliograph.traceql.evaluation.SpansetQuery;
import io.heliograph.traceql.evaluation.TraceMatch;
import io.heliograph.traceql.syntax.FieldValue;
import io.heliograph.traceql.syntax.Printer;
import io.heliograph.tracestore.extract.Projection;
import io.heliograph.tracestore.page.SpanPage;
import io.heliograph.tracestore.search.JoinScan;
import io.heliograph.tracestore.search.SpanRows;
import io.heliograph.tracestore.search.TraceMatcher;
import io.heliograph.tracestore.search.TraceSearch;
import io.heliograph.tracestore.span.SpanField;
import io.heliograph.tracestore.span.SpanId;
import io.heliograph.tracestore.span.TraceId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Evaluates a TraceQL span query within a trace search. Confined to the call's thread. */
public final class SpansetSearch implements TraceMatcher {

  private final String text;
  private final SpansetQuery query;
  private final List<String> fields;
  private final int spansPerSpanset;

  private final Map<TraceId, List<Spanset>> found = new HashMap<>();

  private SpansetSearch(String text, SpansetQuery query, int spansPerSpanset) {
    this.text = text;
    this.query = query;
    this.fields = query.fields().stream().map(Printer::print).toList();
    this.spansPerSpanset = spansPerSpanset;
  }

  /**
   * Parses a query.
   *
   * @param spansPerSpanset the maximum number of spans returned per spanset
   * @throws io.grpc.StatusRuntimeException INVALID_ARGUMENT if the query is invalid
   */
  public static SpansetSearch of(String text, int spansPerSpanset) {
    return new SpansetSearch(text, SpansetQuery.compile(Queries.spans(text)), spansPerSpanset);
  }

  /** A filter that matches at least one span of each trace that can match. */
  public Filter candidates() {
    return query.candidates();
  }

  @Override
  public String text() {
    return text;
  }

  @Override
  public Set<TraceId> matching(SpanRows traces, SearchBudget budget) {
    Set<TraceId> matching = new HashSet<>();
    SpanPage page = traces.page();
    for (TraceMatch match : query.evaluate(new SpanSource(traces), budget).traces()) {
      if (isInRange(match, traces.inRange())) {
        matching.add(page.traces().id(match.trace()));
      }
    }
    return matching;
  }

  @Override
  public Optional<OnJoin> onJoin(TraceSearch search) {
    IntervalSpans spans = query.intervalSpans();
    if (!spans.hasBounds() || !search.filter().equals(candidates())) {
      return Optional.empty();
    }
    Projection fields =
        Projection.of(Sets.union(query.storedFields(), Set.of(SpanField.DURATION.field())));
    return Optional.of(
        new OnJoin(
            new JoinScan(search.range(), search.filter(), JoinedSource.needed(spans), fields),
            (table, budget) ->
                query.evaluate(new JoinedSource(table), budget).traces().stream()
                    .filter(match -> isInRange(match, table.inRange()))
                    .mapToInt(TraceMatch::trace)));
  }

  /** A trace matches only if one of its matching spans is in the time range. */
  private static boolean isInRange(TraceMatch match, RowSet inRange) {
    return match.spansets().stream()
        .anyMatch(spanset -> spanset.rows().stream().anyMatch(inRange::contains));
  }

  @Override
  public void found(SpanRows traces, SearchBudget budget) {
    SpansetMatches matches = query.evaluate(new SpanSource(traces), budget);
    for (TraceMatch match : matches.traces()) {
      found.put(
          traces.page().traces().id(match.trace()),
          match.spansets().stream()
              .map(spanset -> message(traces.page(), spanset, matches))
              .toList());
    }
  }

  public int spansPerSpanset() {
    return spansPerSpanset;
  }

  /** The spansets of the traces in the result, by trace. A merge adds those of other shards. */
  public Map<TraceId, List<Spanset>> spansets() {
    return found;
  }

  /** The spansets of a trace in the result. */
  public List<Spanset> spansets(TraceId traceId) {
    return found.getOrDefault(traceId, List.of());
  }

  private Spanset message(
      SpanPage page, io.heliograph.traceql.evaluation.Spanset spanset, SpansetMatches matches) {
    Spanset.Builder message = Spanset.newBuilder().setMatchedCount(spanset.rows().length());
    spanset.labels().forEach(label -> message.addAttributes(FieldMessages.label(label)));
    spanset.rows().stream()
        .limit(spansPerSpanset)
        .forEach(row -> message.addSpans(span(page, row, matches.values(row))));
    return message.build();
  }

  private FoundSpan span(SpanPage page, int row, List<FieldValue> values) {
    FoundSpan.Builder message =
        FoundSpan.newBuilder()
            .setSpanId(new SpanId(page.spanId(row)).toString())
            .setName(page.names().at(row).utf8())
            .setStartUnixNano(page.starts().at(row))
            .setDurationNanos(page.durations().at(row));
    for (int i = 0; i < values.size(); i++) {
      if (!(values.get(i) instanceof FieldValue.Nil)) {
        message.addAttributes(FieldMessages.keyValue(fields.get(i), values.get(i)));
      }
    }
    return message.build();
  }
}
