package io.heliograph.storage.index;

/** Names of the Lucene fields that every page's document has. They are persisted. */
final class PageFields {

  static final String OFFSET = "page.offset";
  static final String LENGTH = "page.length";
  static final String ROWS = "page.rows";
  static final String TIME_MIN = "time.min";
  static final String TIME_MAX = "time.max";
  static final String LOG_MIN = "log.min";
  static final String LOG_MAX = "log.max";
  static final String TALLY_KEYS = "tally.keys";
  static final String TALLY_ROWS = "tally.rows";

  private PageFields() {}

  static String rangeMin(String range) {
    return "range." + range + ".min";
  }

  static String rangeMax(String range) {
    return "range." + range + ".max";
  }

  /** The name of the range whose minimum is stored in {@code field}; empty for any other field. */
  static String rangeOfMin(String field) {
    return field.startsWith("range.") && field.endsWith(".min")
        ? field.substring("range.".length(), field.length() - ".min".length())
        : "";
  }
}
