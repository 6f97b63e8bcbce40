package io.heliograph.query.promql;

import io.heliograph.metricstore.index.IndexCost;
import io.heliograph.metricstore.index.PartKind;
import io.heliograph.metricstore.index.SeriesIndex;
import io.heliograph.metricstore.series.SeriesParts;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A label {@code otel_scope_*}. An index has few scopes, and their schema URLs have no terms, so it
 * decodes them. Confined to one thread.
 */
final class ScopeSource extends LabelSource {

  static final String PREFIX = "otel_scope_";

  private static final int UNREAD = -2;
  private static final byte[] NO_PART = {};

  private final String label;
  private final int[] ids;

  ScopeSource(SeriesIndex index, String label, ValueIds values) {
    super(index, PartKind.SCOPE, values);
    this.label = label;
    this.ids = new int[index.partCount(kind)];
    Arrays.fill(ids, UNREAD);
  }

  @Override
  int id(int ordinal) {
    if (ids[ordinal] == UNREAD) {
      ids[ordinal] = index.hasPart(kind, ordinal) ? read(ordinal) : ABSENT;
    }
    return ids[ordinal];
  }

  private int read(int ordinal) {
    SeriesParts parts = new SeriesParts(NO_PART, NO_PART, index.part(kind, ordinal), NO_PART);
    String text = AttributeNaming.ofScope(parts.scopeMessage(), parts.scopeSchemaUrl()).get(label);
    return text == null ? ABSENT : values.id(text);
  }

  @Override
  void expect(int calls) {}

  @Override
  Optional<List<byte[]>> terms(Set<String> texts) {
    return Optional.empty();
  }

  @Override
  long scanCost(String prefix) {
    return IndexCost.WHOLE_PART * ids.length;
  }
}
