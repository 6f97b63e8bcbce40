package io.heliograph.query.correlate.text;

import io.heliograph.api.v1.TextPlace;
import io.heliograph.query.call.Call;
import io.heliograph.storage.search.TimeRange;
import java.util.ArrayList;
import java.util.List;

/** Searches one signal for pasted text. Confined to one thread. */
abstract sealed class SearchedItems permits SearchedSpans, SearchedRecords, SearchedSeries {

  final Call call;
  final TimeRange range;

  /** Why the search may have missed something. */
  final List<String> warnings = new ArrayList<>();

  SearchedItems(Call call, TimeRange range) {
    this.call = call;
    this.range = range;
  }

  abstract List<TextPlace> places(PastedText text);
}
