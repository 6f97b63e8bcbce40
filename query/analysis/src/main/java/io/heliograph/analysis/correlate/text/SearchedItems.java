package io.heliograph.analysis.correlate.text;

import io.heliograph.api.v1.TextPlace;
import io.heliograph.base.warning.Warning;
import io.heliograph.query.call.Call;
import io.heliograph.storage.filter.Field;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.search.TimeRange;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;

/** Searches one signal for pasted text. Confined to one thread. */
abstract sealed class SearchedItems permits SearchedSpans, SearchedRecords, SearchedSeries {

  final Call call;
  final TimeRange range;

  /** Why the search may have missed something. */
  final List<Warning> warnings = new ArrayList<>();

  SearchedItems(Call call, TimeRange range) {
    this.call = call;
    this.range = range;
  }

  abstract List<TextPlace> places(PastedText text);

  /**
   * Adds the fields that contain the text as part of an error, such as an exception's message.
   *
   * @param places the places found so far; a place with the same field and count is not repeated
   * @param condition matches the items in which a field contains a phrase
   * @param search counts the items that match a filter
   */
  static void addErrorPlaces(
      List<TextPlace> places,
      PastedText text,
      List<Field> fields,
      BiFunction<Field, String, Filter> condition,
      Function<Filter, TextPlace.Builder> search) {
    for (String phrase : text.phrases()) {
      boolean isFound = false;
      for (Field field : fields) {
        TextPlace.Builder place = search.apply(condition.apply(field, phrase));
        isFound |= place.getCount() > 0;
        if (place.getCount() > 0
            && places.stream().noneMatch(known -> isSame(known, field, place))) {
          places.add(named(place, field).setText(phrase).setPartial(true).build());
        }
      }
      if (isFound) {
        return;
      }
    }
  }

  private static boolean isSame(TextPlace known, Field field, TextPlace.Builder place) {
    return known.getAttribute().equals(field.name()) && known.getCount() == place.getCount();
  }

  private static TextPlace.Builder named(TextPlace.Builder place, Field field) {
    return field instanceof Field.Attribute
        ? place.setAttribute(field.name())
        : place.setIntrinsic(field.name());
  }
}
