package io.heliograph.storage.origin;

import io.heliograph.storage.page.BytesDictionary;
import io.heliograph.storage.page.ColumnKey;
import io.heliograph.storage.page.LongColumnBuilder;
import io.heliograph.storage.page.PageBuilder;
import java.util.function.Consumer;

/** Numbers the distinct resources or scopes of a page. Confined to the thread of its builder. */
final class DistinctOrigins {

  private final PageBuilder page;
  private BytesDictionary dictionary = new BytesDictionary();
  private final OriginEntry entry = new OriginEntry();
  private final LongColumnBuilder absent;
  private final Consumer<OriginEntry> addNew;

  /**
   * @param absent the column that lists the rows of absent resources or scopes
   * @param addNew adds a new resource or scope to the page, as the next row
   */
  DistinctOrigins(PageBuilder page, ColumnKey absent, Consumer<OriginEntry> addNew) {
    this.page = page;
    this.absent = page.longs(absent);
    this.addNew = addNew;
    page.onClear(() -> dictionary = new BytesDictionary());
  }

  /** The row of a resource or scope, added if new. */
  int row(byte[] encoded, int length) {
    int before = dictionary.size();
    int row = dictionary.add(encoded, 0, length);
    if (row == before) {
      // It is held twice: here, and in the columns.
      page.addOverhead(2L * length);
      entry.wrap(encoded, length);
      if (!entry.message().isPresent()) {
        absent.add(row);
      }
      addNew.accept(entry);
    }
    return row;
  }
}
