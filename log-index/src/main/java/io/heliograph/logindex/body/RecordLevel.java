package io.heliograph.logindex.body;

import io.heliograph.wire.AnyValueView;
import io.heliograph.wire.AttributesView;
import io.heliograph.wire.KeyValueView;
import io.heliograph.wire.Slice;
import io.heliograph.wire.log.LogRecordView;

/**
 * Detects the severity of a record sent without a severity number. Uses the severity text if
 * present, and otherwise an attribute, a key of a map body or the line itself. All callers share
 * this rule.
 */
public final class RecordLevel {

  private RecordLevel() {}

  /** Returns the severity number as sent, else the detected one, else 0. */
  public static long severity(LogRecordView logRecord) {
    long sent = logRecord.severityNumber();
    return sent != 0 ? sent : found(logRecord);
  }

  /** Detects the severity number of a record sent without one. Returns 0 if there is no level. */
  public static int found(LogRecordView logRecord) {
    Slice text = logRecord.severityText();
    if (!text.isEmpty()) {
      return LevelNames.severity(text.array(), text.offset(), text.end());
    }
    int level = of(logRecord.attributes());
    return level > 0 || !logRecord.bodyMessage().isPresent() ? level : ofBody(logRecord.body());
  }

  private static int ofBody(AnyValueView body) {
    Slice content = body.content();
    return switch (body.type()) {
      case STRING -> LineLevel.of(content.array(), content.offset(), content.end());
      case KVLIST -> of(body.kvlist());
      case EMPTY, BOOL, INT, DOUBLE, ARRAY, BYTES, STRING_INDEX -> 0;
    };
  }

  private static int of(AttributesView entries) {
    for (int i = 0; i < entries.size(); i++) {
      KeyValueView entry = entries.at(i);
      Slice key = entry.key();
      int level =
          LevelKeys.isLevel(key.array(), key.offset(), key.end()) ? ofValue(entry.value()) : 0;
      if (level > 0) {
        return level;
      }
    }
    return 0;
  }

  private static int ofValue(AnyValueView value) {
    Slice content = value.content();
    return switch (value.type()) {
      case STRING -> LevelNames.severity(content.array(), content.offset(), content.end());
      case INT -> LevelNames.severity(value.intValue());
      case EMPTY, BOOL, DOUBLE, ARRAY, KVLIST, BYTES, STRING_INDEX -> 0;
    };
  }
}
