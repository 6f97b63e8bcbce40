package io.heliograph.storage.partition;

import io.heliograph.storage.index.PageSummary;
import io.heliograph.storage.index.PageTerms;
import io.heliograph.storage.index.RowCounts;
import java.nio.ByteBuffer;

/** Receives finished pages. */
@FunctionalInterface
public interface PageSink {

  /**
   * Writes and indexes a page. Neither {@code page} nor {@code terms} is retained.
   *
   * @param page the result of {@link io.heliograph.storage.page.PageBuilder#encode()}
   * @param tally the tally of the page's rows, or {@link RowCounts#NONE}
   */
  void page(ByteBuffer page, PageTerms terms, PageSummary summary, RowCounts tally);
}
