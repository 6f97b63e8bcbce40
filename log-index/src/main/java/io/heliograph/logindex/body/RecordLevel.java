package io.heliograph.logindex.body;

import io.heliograph.wire.AnyValueView;
import io.heliograph.wire.AttributesView;
import io.heliograph.wire.ByteText;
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

  /** Detects the severity number of a record sent without one. Returns 0 if there is no level. */
  public static int found(LogRecordView logRecord) {
    Slice text = logRecord.severityText();
    if (!text.isEmpty()) {
      return LevelNames.severity(text.array(), text.offset(), text.end());
    }
    int level = of(logRecord.attributes(), FormatLevel.ofMetadata(LevelNames::severity));
    return level > 0 || !logRecord.bodyMessage().isPresent() ? level : ofBody(logRecord.body());
  }

  private static int ofBody(AnyValueView body) {
    Slice content = body.content();
    return switch (body.type()) {
      case STRING -> ofLine(content);
      case BYTES -> ByteText.of(content).map(RecordLevel::ofLine).orElse(0);
      case KVLIST -> ofMap(body.kvlist());
      case EMPTY, BOOL, INT, DOUBLE, ARRAY, STRING_INDEX -> 0;
    };
  }

  private static int ofLine(Slice line) {
    return LineLevel.of(line.array(), line.offset(), line.end());
  }

  private static int ofMap(AttributesView body) {
    int level = of(body, FormatLevel.ofBody());
    return level > 0 ? level : ClusterEvent.ofMap(body).map(ClusterEvent::severity).orElse(0);
  }

  /** The level that the keys and values of one record name, or 0. */
  public static int of(AttributesView entries, FormatLevel format) {
    for (int i = 0; i < entries.size(); i++) {
      KeyValueView entry = entries.at(i);
      Slice key = entry.key();
      int level =
          format.key(key.array(), key.offset(), key.end())
              ? ofValue(entry.value(), format)
              : format.confirmedNumber();
      if (level > 0) {
        return level;
      }
    }
    return format.severity(true);
  }

  /** The Collector's JSON parser turns every number into a double. */
  private static int ofValue(AnyValueView value, FormatLevel format) {
    Slice content = value.content();
    return switch (value.type()) {
      case STRING -> format.text(content.array(), content.offset(), content.end());
      case INT -> format.number((double) value.intValue());
      case DOUBLE -> format.number(value.doubleValue());
      case EMPTY, BOOL, ARRAY, KVLIST, BYTES, STRING_INDEX -> 0;
    };
  }
}
