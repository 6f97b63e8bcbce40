package io.heliograph.storage.partition;

import io.heliograph.storage.index.PageSummary;
import io.heliograph.storage.index.PageTerms;
import io.heliograph.storage.index.RowCounts;
import io.heliograph.storage.page.PageReader;
import java.nio.ByteBuffer;

/** Receives finished pages. */
@FunctionalInterface
public interface PageSink {

  /**
   * Writes and indexes a page. Only its summary and tally are retained.
   *
   * @param page the result of {@link io.heliograph.storage.page.PageBuilder#encode()}
   * @param columns the same rows, in memory
   * @param tally the tally of the page's rows, or {@link RowCounts#NONE}
   */
  void page(
      ByteBuffer page, PageReader columns, PageTerms terms, PageSummary summary, RowCounts tally);
}
