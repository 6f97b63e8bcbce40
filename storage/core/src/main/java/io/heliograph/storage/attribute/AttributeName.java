package io.heliograph.storage.attribute;

import io.heliograph.storage.page.Bytes;
import io.heliograph.storage.page.ColumnKey;
import java.util.Optional;

/** An attribute of a page, whatever the types of its values. Immutable. */
public record AttributeName(Level level, Bytes key) {

  /** The attribute whose values a column has; empty for any other column. */
  public static Optional<AttributeName> of(ColumnKey column) {
    return AttributeLayout.levelOfValues(column)
        .map(level -> new AttributeName(level, column.name()));
  }
}
