package io.heliograph.logindex.searchbox;

import io.heliograph.logindex.LogFields;
import io.heliograph.logindex.record.RecordFields;
import io.heliograph.storage.attribute.Level;
import io.heliograph.storage.filter.Field;

/** Resolves the name before a colon. */
final class FieldNames {

  private static final int TRACE_ID_BYTES = 16;
  private static final int SPAN_ID_BYTES = 8;

  private FieldNames() {}

  static FieldFilters resolve(Expression.Name name) {
    Field field = name.isQuoted() ? Field.anyAttribute(name.text()) : field(name.text());
    return switch (field) {
      case Field.Attribute attribute -> new ValueFilters(attribute);
      case Field.Intrinsic(String intrinsic) ->
          switch (intrinsic) {
            case RecordFields.BODY -> new WordFilters(field);
            case RecordFields.SEVERITY -> SeverityFilters.SEVERITY;
            case RecordFields.TRACE_ID -> new IdFilters(field, TRACE_ID_BYTES);
            case RecordFields.SPAN_ID -> new IdFilters(field, SPAN_ID_BYTES);
            default -> new ValueFilters(field);
          };
    };
  }

  /** Whether a name is a built-in field or has an explicit attribute level prefix. */
  static boolean isOwn(String name) {
    return !field(name).equals(Field.anyAttribute(name));
  }

  /** Resolves an unquoted name to a field. */
  static Field field(String name) {
    return switch (name) {
      case "body" -> LogFields.BODY;
      case "severity", "level" -> LogFields.SEVERITY;
      case "severity_text" -> LogFields.SEVERITY_TEXT;
      case "service" -> LogFields.SERVICE;
      case "trace", "trace_id" -> LogFields.TRACE_ID;
      case "span", "span_id" -> LogFields.SPAN_ID;
      case "event", "event_name" -> LogFields.EVENT_NAME;
      case "scope", "scope_name" -> LogFields.SCOPE_NAME;
      case "scope_version" -> LogFields.SCOPE_VERSION;
      default -> RecordFields.isInBody(name) ? Field.intrinsic(name) : attribute(name);
    };
  }

  private static Field attribute(String name) {
    for (Prefix prefix : Prefix.values()) {
      if (name.length() > prefix.text.length() && name.startsWith(prefix.text)) {
        return Field.attribute(prefix.level, name.substring(prefix.text.length()));
      }
    }
    return Field.anyAttribute(name);
  }

  private enum Prefix {
    RESOURCE("resource.", Level.RESOURCE),
    SCOPE("scope.", Level.SCOPE),
    RECORD("record.", Level.ITEM);

    private final String text;
    private final Level level;

    Prefix(String text, Level level) {
      this.text = text;
      this.level = level;
    }
  }
}
