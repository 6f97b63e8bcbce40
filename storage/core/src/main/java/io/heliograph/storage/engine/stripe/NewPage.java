package io.heliograph.storage.engine.stripe;

import io.heliograph.storage.index.PageAddress;
import io.heliograph.storage.index.UncommittedPage;
import io.heliograph.storage.page.PageReader;
import java.nio.file.Path;

/**
 * A page that a lane has just written, and that queries cannot see yet.
 *
 * @param partition the directory of its partition
 * @param columns its rows in memory, valid only during the call that passes the page
 */
public record NewPage(String tenant, Path partition, UncommittedPage page, PageReader columns) {

  public PageAddress address() {
    return page.address();
  }
}
