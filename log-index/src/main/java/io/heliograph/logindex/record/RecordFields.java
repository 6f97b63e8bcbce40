package io.heliograph.logindex.record;

import io.heliograph.storage.filter.Field;
import java.util.List;

/** The names of the record fields, other than attributes, that a filter can use. */
public final class RecordFields {

  public static final String SEVERITY = "severity";
  public static final String SEVERITY_TEXT = "severity_text";
  public static final String BODY = "body";
  public static final String EVENT_NAME = "event_name";
  public static final String SERVICE = "service";
  public static final String TRACE_ID = "trace_id";
  public static final String SPAN_ID = "span_id";
  public static final String SCOPE_NAME = "scope_name";
  public static final String SCOPE_VERSION = "scope_version";

  /**
   * An internal, unlisted field without a value. It exists if the body is not a string. A text
   * search in it matches no row, but selects the pages in which such a body, as JSON, may match.
   */
  public static final String NON_STRING_BODY = "untextual_body";

  private static final List<String> ALL =
      List.of(
          SEVERITY,
          SEVERITY_TEXT,
          BODY,
          EVENT_NAME,
          SERVICE,
          TRACE_ID,
          SPAN_ID,
          SCOPE_NAME,
          SCOPE_VERSION);

  /** The prefix of the name of a field inside the body. The field's path follows. */
  public static final String IN_BODY = "body.";

  private RecordFields() {}

  /** Whether {@code name} names a field inside the body. */
  public static boolean isInBody(String name) {
    return name.length() > IN_BODY.length() && name.startsWith(IN_BODY);
  }

  /**
   * Checks that records have the field.
   *
   * @throws IllegalArgumentException if records have no such field
   */
  public static void check(Field field) {
    String name = field.name();
    if (field instanceof Field.Intrinsic
        && !ALL.contains(name)
        && !isInBody(name)
        && !name.equals(NON_STRING_BODY)) {
      throw new IllegalArgumentException(
          "unknown field: " + name + " (expected: " + String.join(", ", ALL) + ", body.PATH)");
    }
  }
}
