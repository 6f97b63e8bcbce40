package io.heliograph.query.records.line;

import io.heliograph.base.encoding.Bytes;
import io.heliograph.logindex.record.RecordPage;
import io.heliograph.logql.page.LabelColumn;
import io.heliograph.logql.syntax.AttributeLabel;
import io.heliograph.query.call.StoredOtlp;
import io.heliograph.query.promql.AttributeNaming;
import io.heliograph.storage.attribute.AttributeColumns;
import io.heliograph.storage.attribute.Level;
import io.heliograph.storage.attribute.ValueType;
import io.heliograph.storage.count.ValueCodes;
import io.opentelemetry.proto.common.v1.KeyValue;
import io.opentelemetry.proto.common.v1.KeyValueList;
import java.util.List;
import java.util.Map;

/**
 * The attribute that an {@link AttributeLabel} reads.
 *
 * @param levels where to look; a later level overrides an earlier one
 * @param key an attribute's key, or the path of an entry in a record's map attribute
 */
record ExactAttribute(List<Level> levels, String key) {

  private static final Map<String, Level> PREFIXES =
      Map.of("resource.", Level.RESOURCE, "scope.", Level.SCOPE, "record.", Level.ITEM);

  /** Parses a key with an optional level, as in a log search. */
  static ExactAttribute of(String text) {
    int end = text.indexOf('.') + 1;
    Level level = PREFIXES.get(text.substring(0, end));
    return level == null
        ? new ExactAttribute(List.of(Level.RESOURCE, Level.SCOPE, Level.ITEM), text)
        : new ExactAttribute(List.of(level), text.substring(end));
  }

  LabelColumn column(RecordPage page) {
    LabelColumnBuilder builder = new LabelColumnBuilder(page.rowCount());
    for (Level level : levels) {
      AttributeColumns attributes = page.attributes(level);
      if (level == Level.ITEM) {
        addMapEntries(builder, attributes);
        add(builder, attributes);
      } else {
        LabelColumnBuilder table = new LabelColumnBuilder(attributes.rowCount());
        add(table, attributes);
        builder.addReferenced(table.build(), level == Level.SCOPE ? page::scopes : page::resources);
      }
    }
    return builder.build();
  }

  private void add(LabelColumnBuilder builder, AttributeColumns attributes) {
    Bytes encoded = Bytes.utf8(key);
    if (attributes.keys().contains(encoded)) {
      builder.addAttributes(attributes, AttributeNaming.label(key), List.of(encoded));
    }
  }

  private void addMapEntries(LabelColumnBuilder builder, AttributeColumns attributes) {
    attributes.forEach(
        outer -> key.startsWith(outer.utf8() + "."),
        (outer, type, rows, values) -> {
          if (type == ValueType.KVLIST) {
            ValueCodes maps = new ValueCodes(values.get());
            String path = key.substring(outer.utf8().length() + 1);
            for (int i = 0; i < rows.length; i++) {
              byte[] map = maps.value(maps.code(i)).bytes().toArray();
              builder.set(
                  rows[i], StoredOtlp.read(KeyValueList.parser(), map, list -> entry(list, path)));
            }
          }
        });
  }

  /** Empty if the map has no entry at the path. */
  private static String entry(KeyValueList map, String path) {
    for (KeyValue entry : map.getValuesList()) {
      if (path.equals(entry.getKey())) {
        return AttributeNaming.text(entry.getValue());
      }
      if (entry.getValue().hasKvlistValue() && path.startsWith(entry.getKey() + ".")) {
        return entry(
            entry.getValue().getKvlistValue(), path.substring(entry.getKey().length() + 1));
      }
    }
    return "";
  }
}
