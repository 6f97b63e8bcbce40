package io.heliograph.query.filter;

import io.heliograph.logindex.searchbox.Reading;
import io.heliograph.logindex.searchbox.SearchBox;
import io.heliograph.logindex.searchbox.SearchBoxException;
import io.heliograph.query.call.ApiErrors;
import io.heliograph.storage.filter.Filter;
import java.util.Optional;
import java.util.function.Predicate;

/** The selection of a call about log records: a filter, a query as typed, or both. */
public final class LogFilters {

  private LogFilters() {}

  /**
   * The records that match both; one that is empty matches everything.
   *
   * @param isKey whether a name before a colon is an attribute's, see {@code LogIndex.seenKeys}
   * @throws io.grpc.StatusRuntimeException INVALID_ARGUMENT when one of them makes no sense
   */
  public static Filter of(
      io.heliograph.api.v1.Filter filter, String query, Predicate<String> isKey) {
    return of(filter, query, isKey, "");
  }

  /** How a query was read that has another meaning, too; it was understood before. */
  public static Optional<Reading> reading(String query, Predicate<String> isKey) {
    try {
      return SearchBox.reading(query, isKey);
    } catch (SearchBoxException e) {
      throw ApiErrors.invalid("query", String.valueOf(e.getMessage()));
    }
  }

  /**
   * The same where both are in a part of the request.
   *
   * @param path of the part, for errors, with a dot at its end
   */
  public static Filter of(
      io.heliograph.api.v1.Filter filter, String query, Predicate<String> isKey, String path) {
    Filter structured =
        FilterTranslator.translate(filter, FilteredItem.LOG_RECORD, path + "filter");
    if (query.isBlank()) {
      return structured;
    }
    try {
      Filter typed = SearchBox.filter(query, isKey);
      return structured.equals(Filter.ALL) ? typed : Filter.and(structured, typed);
    } catch (SearchBoxException e) {
      throw ApiErrors.invalid(path + "query", String.valueOf(e.getMessage()));
    }
  }
}
