package io.heliograph.storage.origin;

import io.heliograph.storage.attribute.AttributeColumns;
import io.heliograph.storage.attribute.Level;
import io.heliograph.storage.page.BytesColumn;
import io.heliograph.storage.page.ColumnKey;
import io.heliograph.storage.page.LongColumn;
import io.heliograph.storage.page.PageReader;
import io.heliograph.storage.page.RowSet;
import io.heliograph.wire.OtlpTag;
import io.heliograph.wire.WireWriter;
import java.util.HashMap;
import java.util.Map;

/**
 * Rebuilds the OTLP messages of a page's resources and scopes, without loss. Each is built once and
 * cached, so the returned arrays are read-only. Confined to the thread of the page reader.
 */
public final class OriginEncoder {

  private final PageReader page;
  private final AttributeColumns resourceAttributes;
  private final AttributeColumns scopeAttributes;
  private final RowSet absentResources;
  private final RowSet absentScopes;
  private final Map<Integer, byte[]> resources = new HashMap<>();
  private final Map<Integer, byte[]> scopes = new HashMap<>();
  private final WireWriter out = new WireWriter();

  public OriginEncoder(PageReader page) {
    this.page = page;
    resourceAttributes = AttributeColumns.of(page, Level.RESOURCE);
    scopeAttributes = AttributeColumns.of(page, Level.SCOPE);
    absentResources = rows(OriginColumns.RESOURCE_ABSENT, resourceAttributes.rowCount());
    absentScopes = rows(OriginColumns.SCOPE_ABSENT, scopeAttributes.rowCount());
  }

  private RowSet rows(ColumnKey numbers, int rowCount) {
    LongColumn column = page.longs(numbers);
    RowSet rows = RowSet.none(rowCount);
    for (int i = 0; i < column.count(); i++) {
      rows.add((int) column.at(i));
    }
    return rows;
  }

  /** The resource in a row of the table, in the format of {@link OriginEntry}. */
  public byte[] resource(int row) {
    return resources.computeIfAbsent(row, this::encodeResource);
  }

  /** The scope in a row of the table, in the format of {@link OriginEntry}. */
  public byte[] scope(int row) {
    return scopes.computeIfAbsent(row, this::encodeScope);
  }

  private byte[] encodeResource(int row) {
    out.reset();
    if (!absentResources.contains(row)) {
      out.begin(OtlpTag.ResourceItems.RESOURCE);
      resourceAttributes.write(row, out, OtlpTag.Resource.ATTRIBUTES);
      number(OtlpTag.Resource.DROPPED_ATTRIBUTES_COUNT, OriginColumns.RESOURCE_DROPPED, row);
      BytesColumn entities = page.bytes(OriginColumns.RESOURCE_ENTITIES);
      int entry = entities.entryOf(row);
      out.raw(entities.data(), entities.start(entry), entities.length(entry));
      out.end();
    }
    page.bytes(OriginColumns.RESOURCE_SCHEMA)
        .writeUnlessEmpty(row, out, OtlpTag.ResourceItems.SCHEMA_URL);
    return out.toByteArray();
  }

  private byte[] encodeScope(int row) {
    out.reset();
    if (!absentScopes.contains(row)) {
      out.begin(OtlpTag.ScopeItems.SCOPE);
      page.bytes(OriginColumns.SCOPE_NAME).writeUnlessEmpty(row, out, OtlpTag.Scope.NAME);
      page.bytes(OriginColumns.SCOPE_VERSION).writeUnlessEmpty(row, out, OtlpTag.Scope.VERSION);
      scopeAttributes.write(row, out, OtlpTag.Scope.ATTRIBUTES);
      number(OtlpTag.Scope.DROPPED_ATTRIBUTES_COUNT, OriginColumns.SCOPE_DROPPED, row);
      out.end();
    }
    page.bytes(OriginColumns.SCOPE_SCHEMA)
        .writeUnlessEmpty(row, out, OtlpTag.ScopeItems.SCHEMA_URL);
    return out.toByteArray();
  }

  private void number(int tag, ColumnKey key, int row) {
    out.varintUnlessDefault(tag, page.longs(key).at(row));
  }
}
