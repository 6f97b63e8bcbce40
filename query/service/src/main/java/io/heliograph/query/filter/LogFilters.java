package io.heliograph.query.filter;

import io.heliograph.logindex.searchbox.Interpretation;
import io.heliograph.logindex.searchbox.PastedLine;
import io.heliograph.logindex.searchbox.SearchBox;
import io.heliograph.logindex.searchbox.SearchBoxException;
import io.heliograph.query.call.ApiErrors;
import io.heliograph.storage.filter.Filter;
import java.util.Optional;
import java.util.function.Predicate;

/** Builds the filter of a log request from a structured filter, a search box query, or both. */
public final class LogFilters {

  /** An error travels in a gRPC trailer, whose size is limited. */
  private static final int OFFER_LENGTH_MAX = 500;

  private LogFilters() {}

  /**
   * Matches the records that satisfy both. An empty filter or query matches everything.
   *
   * @param isKey whether a name before a colon is an attribute key; see {@code Logs.seenKeys}
   * @throws io.grpc.StatusRuntimeException INVALID_ARGUMENT if the filter or the query is invalid
   */
  public static Filter of(
      io.heliograph.api.v1.Filter filter, String query, Predicate<String> isKey) {
    return of(filter, query, isKey, "");
  }

  /** Returns how an ambiguous query was interpreted. The query has already been parsed once. */
  public static Optional<Interpretation> reading(String query, Predicate<String> isKey) {
    try {
      return SearchBox.reading(query, isKey);
    } catch (SearchBoxException e) {
      throw ApiErrors.invalid("query", String.valueOf(e.getMessage()));
    }
  }

  /**
   * Builds the filter from a nested message of the request.
   *
   * @param path the path of that message with a trailing dot, for error messages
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
      throw ApiErrors.invalid(path + "query", e.getMessage() + offer(query));
    }
  }

  private static String offer(String query) {
    String quoted = PastedLine.quoted(query.strip());
    return ". To search for the text, "
        + (quoted.length() <= OFFER_LENGTH_MAX
            ? "use " + quoted
            : "put it in quotation marks, with a backslash before each \" and \\");
  }
}
