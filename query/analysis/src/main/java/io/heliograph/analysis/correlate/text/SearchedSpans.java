package io.heliograph.analysis.correlate.text;

import com.google.protobuf.ByteString;
import io.heliograph.api.v1.TextPlace;
import io.heliograph.query.call.Call;
import io.heliograph.query.call.StoredOtlp;
import io.heliograph.query.spans.Traces;
import io.heliograph.storage.count.AttributeKey;
import io.heliograph.storage.filter.Field;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.search.TimeRange;
import io.heliograph.tracestore.catalogue.Listing;
import io.heliograph.tracestore.search.TraceOrder;
import io.heliograph.tracestore.search.TraceSearch;
import io.heliograph.tracestore.search.TraceSearchResult;
import io.heliograph.tracestore.search.TraceSummary;
import io.heliograph.tracestore.span.SpanFields;
import io.opentelemetry.proto.trace.v1.ResourceSpans;
import io.opentelemetry.proto.trace.v1.ScopeSpans;
import io.opentelemetry.proto.trace.v1.Span;
import io.opentelemetry.proto.trace.v1.TracesData;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Searches spans, and counts the matches by trace. */
final class SearchedSpans extends SearchedItems {

  private static final int MAX_TRACES = 100;

  /** How many matching traces are read to find the attributes that contain the text. */
  private static final int TRACES_READ = 5;

  /** Keys are listed only for the most recent data, because they rarely change. */
  private static final long KEYS_NANOS = Duration.ofMinutes(1).toNanos();

  /** This many pages are assumed to contain all keys. With fewer, the range is extended. */
  private static final int REPRESENTATIVE_PAGES = 20;

  private final Traces store;

  SearchedSpans(Traces store, Call call, TimeRange range) {
    super(call, range);
    this.store = store;
  }

  @Override
  List<TextPlace> places(PastedText text) {
    TraceSearchResult any = search(text.inAny(keys()));
    Set<String> keys = keysIn(any.traces(), text);
    List<TextPlace> places = new ArrayList<>();
    for (String key : keys) {
      TraceSearchResult found = keys.size() == 1 ? any : search(text.in(key));
      places.add(place(found).setAttribute(key).setText(text.text()).build());
    }
    List<Field> fields = SpanFields.INSTANCE.errorWords().fields();
    addErrorPlaces(places, text, fields, SearchedSpans::contains, filter -> place(search(filter)));
    return places;
  }

  /* The phrase uses the index. The substring makes sure that a trace search finds the same text. */
  private static Filter contains(Field field, String phrase) {
    return Filter.and(new Filter.Phrase(field, phrase), new Filter.Substring(field, phrase, true));
  }

  private List<String> keys() {
    long newest = Math.max(0, store.storageTotals(call).newestUnixNanos()) + 1;
    long end = Math.min(range.endUnixNanos(), newest);
    long length = KEYS_NANOS;
    while (true) {
      long start = Math.max(range.startUnixNanos(), end - length);
      Listing<AttributeKey> keys =
          store.attributeKeys(call, new TimeRange(Math.min(start, end), end), Filter.ALL);
      if (keys.outcome().statistics().pagesDecoded() >= REPRESENTATIVE_PAGES
          || length > 1_000 * KEYS_NANOS
          || !keys.outcome().isComplete()) {
        warnings.addAll(keys.outcome().warnings());
        return keys.entries().stream().map(AttributeKey::key).distinct().toList();
      }
      length *= 10;
    }
  }

  private Set<String> keysIn(List<TraceSummary> traces, PastedText text) {
    Set<String> keys = new TreeSet<>();
    for (TraceSummary trace : traces.subList(0, Math.min(TRACES_READ, traces.size()))) {
      ByteString.Output spans = ByteString.newOutput();
      warnings.addAll(
          store
              .spans(call, trace.traceId(), Set.copyOf(trace.matchedSpanIds()), spans::write)
              .outcome()
              .warnings());
      keys.addAll(
          StoredOtlp.read(TracesData.parser(), spans.toByteString(), all -> keysIn(all, text)));
    }
    return keys;
  }

  private static Set<String> keysIn(TracesData spans, PastedText text) {
    Set<String> keys = new TreeSet<>();
    for (ResourceSpans resourceSpans : spans.getResourceSpansList()) {
      keys.addAll(text.keysIn(resourceSpans.getResource().getAttributesList()));
      for (ScopeSpans scopeSpans : resourceSpans.getScopeSpansList()) {
        keys.addAll(text.keysIn(scopeSpans.getScope().getAttributesList()));
        scopeSpans.getSpansList().forEach(span -> keys.addAll(keysIn(span, text)));
      }
    }
    return keys;
  }

  private static Set<String> keysIn(Span span, PastedText text) {
    Set<String> keys = new TreeSet<>(text.keysIn(span.getAttributesList()));
    span.getEventsList().forEach(event -> keys.addAll(text.keysIn(event.getAttributesList())));
    span.getLinksList().forEach(link -> keys.addAll(text.keysIn(link.getAttributesList())));
    return keys;
  }

  private static TextPlace.Builder place(TraceSearchResult found) {
    List<TraceSummary> traces = found.traces();
    TextPlace.Builder place =
        TextPlace.newBuilder()
            .setSignal(TextPlace.Signal.SIGNAL_TRACES)
            .setCount(traces.size())
            .setHasMore(!found.nextCursor().isEmpty());
    if (!traces.isEmpty()) {
      place
          .setFirstUnixNano(traces.getLast().startUnixNanos())
          .setLastUnixNano(traces.getFirst().startUnixNanos())
          .setTraceId(traces.getFirst().traceId().toString());
      traces.getFirst().matchedSpanIds().stream()
          .findFirst()
          .ifPresent(span -> place.setSpanId(span.toString()));
    }
    return place;
  }

  private TraceSearchResult search(Filter filter) {
    TraceSearchResult found =
        store.search(call, new TraceSearch(range, filter, TraceOrder.NEWEST, MAX_TRACES, ""));
    warnings.addAll(found.outcome().warnings());
    return found;
  }
}
