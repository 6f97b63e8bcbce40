package io.heliograph.analysis.correlate.text;

import io.heliograph.api.v1.FindTextRequest;
import io.heliograph.api.v1.FindTextResponse;
import io.heliograph.api.v1.TextPlace;
import io.heliograph.query.call.ApiConversions;
import io.heliograph.query.call.ApiErrors;
import io.heliograph.query.call.Call;
import io.heliograph.query.call.ParallelParts;
import io.heliograph.query.call.ParallelParts.Found;
import io.heliograph.query.call.ParallelParts.Part;
import io.heliograph.query.records.Logs;
import io.heliograph.query.series.Metrics;
import io.heliograph.query.spans.Traces;
import io.heliograph.storage.search.TimeRange;
import java.util.Comparator;
import java.util.List;
import java.util.function.Supplier;

/**
 * Finds a string as an attribute value in all signals, and within log bodies, exceptions and span
 * status messages. Thread-safe.
 */
public final class TextSearch {

  private static final int MAX_PLACES = 5;

  private final Traces traces;
  private final Logs logs;
  private final Metrics metrics;

  public TextSearch(Traces traces, Logs logs, Metrics metrics) {
    this.traces = traces;
    this.logs = logs;
    this.metrics = metrics;
  }

  /** Handles a FindText request. */
  public FindTextResponse execute(Call call, FindTextRequest request) {
    PastedText text = PastedText.of(request.getText());
    if (!text.hasWord()) {
      throw ApiErrors.invalid("text", "contains no words (expected: letters or digits)");
    }
    TimeRange range = ApiConversions.range(request.getRange(), "range");
    try (ParallelParts parts = new ParallelParts(call.budget()::fork)) {
      List<Part<List<TextPlace>>> found =
          List.of(
              begin(parts, "traces", () -> new SearchedSpans(traces, call, range), text),
              begin(parts, "log records", () -> new SearchedRecords(logs, call, range), text),
              begin(parts, "series", () -> new SearchedSeries(metrics, call, range), text));
      FindTextResponse.Builder response = FindTextResponse.newBuilder();
      found.forEach(part -> response.addAllPlaces(part.value()));
      return response.setStatistics(parts.statistics(call.budget())).build();
    }
  }

  private static Part<List<TextPlace>> begin(
      ParallelParts parts, String name, Supplier<SearchedItems> searched, PastedText text) {
    return parts.begin(
        name,
        List.of(),
        () -> {
          SearchedItems items = searched.get();
          List<TextPlace> places =
              items.places(text).stream()
                  .sorted(Comparator.comparingLong(place -> -place.getCount()))
                  .limit(MAX_PLACES)
                  .toList();
          return Found.of(places, items.warnings.stream().distinct().toList());
        });
  }
}
