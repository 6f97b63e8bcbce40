package io.heliograph.query.records.line;

import com.google.common.base.Suppliers;
import io.heliograph.logindex.LogFields;
import io.heliograph.logindex.record.RecordPage;
import io.heliograph.logql.page.LabelColumn;
import io.heliograph.storage.aggregate.GroupNumbers;
import io.heliograph.storage.attribute.Level;
import io.heliograph.storage.attribute.ValueType;
import io.heliograph.storage.attribute.Values;
import io.heliograph.storage.filter.Field;
import io.heliograph.storage.page.Bytes;
import io.heliograph.storage.page.BytesColumn;
import io.heliograph.storage.table.LongNumbers;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * The labels of a page's records as columns, with the values that {@link RecordLabels} gives row by
 * row. Decodes only the storage columns that can contribute to a label. Confined to one thread.
 */
final class LabelColumns {

  /** With more metadata labels in a page, grouping by all of them is not attempted. */
  private static final int GROUPED_LABELS_MAX = 64;

  private final RecordPage page;
  private final RecordLabels labels;
  private final Map<String, LabelColumn> stream = new HashMap<>();
  private final Map<String, LabelColumn> metadata = new HashMap<>();
  private final Supplier<int[]> resources;

  LabelColumns(RecordPage page, RecordLabels labels) {
    this.page = page;
    this.labels = labels;
    this.resources = Suppliers.memoize(() -> page.resources().toInts());
  }

  LabelColumn stream(String name) {
    return stream.computeIfAbsent(name, this::readStream);
  }

  LabelColumn metadata(String name) {
    return metadata.computeIfAbsent(name, this::readMetadata);
  }

  /** The values are found per resource; the rows are decoded only if their codes are needed. */
  private LabelColumn readStream(String name) {
    LabelColumnBuilder builder = table(Level.RESOURCE, name);
    if (name.equals(RecordLabels.SERVICE)) {
      int[] codes = builder.codes();
      for (int resource = 0; resource < codes.length; resource++) {
        if (codes[resource] == LabelColumn.MISSING) {
          builder.set(resource, RecordLabels.UNKNOWN_SERVICE);
        }
      }
    }
    LabelColumn table = builder.build();
    return new LabelColumn(
        table.codeCount(),
        table.isComplete(),
        () -> gather(table.codes(), resources.get()),
        table::text);
  }

  private static int[] gather(int[] values, int[] indexes) {
    int[] gathered = new int[indexes.length];
    for (int i = 0; i < indexes.length; i++) {
      gathered[i] = values[indexes[i]];
    }
    return gathered;
  }

  /** A label in the page's table of resources or scopes. */
  private LabelColumnBuilder table(Level level, String name) {
    LabelColumnBuilder builder = new LabelColumnBuilder(page.attributes(level).rowCount());
    addAttributes(builder, level, name);
    return builder;
  }

  private void addAttributes(LabelColumnBuilder builder, Level level, String name) {
    builder.addAttributes(page.attributes(level), name, key -> labels.name(key).equals(name));
  }

  /** A record's attribute overrides a field or the scope's attribute; a map's entry comes last. */
  private LabelColumn readMetadata(String name) {
    LabelColumnBuilder builder = new LabelColumnBuilder(page.rowCount());
    boolean isField = RecordLabels.OF_FIELDS.contains(name);
    if (isField) {
      addField(builder, name);
    } else {
      builder.addReferenced(table(Level.SCOPE, name).build(), () -> page.scopes().toInts());
    }
    addAttributes(builder, Level.ITEM, name);
    if (!isField) {
      addMapEntries(builder, name);
    }
    return builder.build();
  }

  private void addField(LabelColumnBuilder builder, String name) {
    switch (name) {
      case DetectedLevel.LABEL -> addLevels(builder);
      case RecordLabels.SEVERITY_NUMBER -> addSeverityNumbers(builder);
      default -> {
        // The other labels have the names of their fields.
        switch (page.resolve(Field.intrinsic(name)).getFirst()) {
          case Values.Text text -> builder.addBytes(text.column(), text.rows(), Bytes::utf8);
          case Values.Binary id -> builder.addBytes(id.column(), id.rows(), RecordLabels::hex);
          case Values other ->
              throw new IllegalStateException(
                  "field " + name + " has an unsupported type: " + other.type());
        }
      }
    }
  }

  private void addLevels(LabelColumnBuilder builder) {
    int first = builder.addSource(DetectedLevel.NAMES.size(), DetectedLevel.NAMES::get);
    long[] severities = page.severities().toArray();
    int[] codes = builder.codes();
    int[] byText = null;
    for (int row = 0; row < codes.length; row++) {
      int level = DetectedLevel.index(severities[row]);
      if (level == DetectedLevel.UNKNOWN_INDEX) {
        byText = byText == null ? levelsOfSeverityTexts() : byText;
        level = byText[row];
      }
      codes[row] = first + level;
    }
  }

  /** The level that each row's severity text names. */
  private int[] levelsOfSeverityTexts() {
    BytesColumn texts = ((Values.Text) page.resolve(LogFields.SEVERITY_TEXT).getFirst()).column();
    int[] levels = new int[texts.entryCount()];
    Arrays.setAll(levels, entry -> DetectedLevel.index(texts.entry(entry).utf8()));
    return gather(levels, texts.entryCodes());
  }

  private void addSeverityNumbers(LabelColumnBuilder builder) {
    LongNumbers numbers = new LongNumbers();
    int[] codes = builder.codes();
    for (int row = 0; row < codes.length; row++) {
      long number = page.severityNumber(row);
      codes[row] = number == 0 ? LabelColumn.MISSING : 1 + numbers.number(number);
    }
    var _ = builder.addSource(numbers.size(), code -> Long.toString(numbers.key(code)));
  }

  /** Entries of maps have no columns, so the rows with such a map are decoded one by one. */
  private void addMapEntries(LabelColumnBuilder builder, String name) {
    page.attributes(Level.ITEM)
        .forEach(
            key -> MapLabels.canBe(key.utf8(), name),
            (key, type, rows, values) -> {
              for (int i = 0; type == ValueType.KVLIST && i < rows.length; i++) {
                if (builder.codes()[rows[i]] == LabelColumn.MISSING) {
                  builder.set(rows[i], labels.own(page, rows[i]).get(name));
                }
              }
            });
  }

  /** Splits groups of rows until the rows of each group have the same labels. */
  void splitByAll(GroupNumbers groups) {
    Set<String> names = new LinkedHashSet<>(RecordLabels.OF_FIELDS);
    Set<ValueType> types = EnumSet.noneOf(ValueType.class);
    page.attributes(Level.ITEM)
        .visitKeys((key, type) -> {
          names.add(labels.name(key));
          types.add(type);
        });
    if (names.size() > GROUPED_LABELS_MAX || types.contains(ValueType.KVLIST)) {
      groups.split(IntStream.range(0, page.rowCount()).toArray(), page.rowCount());
      return;
    }
    groups.split(resources.get(), page.attributes(Level.RESOURCE).rowCount());
    groups.split(page.scopes().toInts(), page.attributes(Level.SCOPE).rowCount());
    for (String name : names) {
      if (groups.count() < groups.rows().length) {
        metadata(name).split(groups);
      }
    }
  }
}
