package io.heliograph.storage.search;

import io.heliograph.base.log.LogEnds;
import io.heliograph.base.tenant.ServiceScope;
import io.heliograph.storage.index.PageSummary;
import io.heliograph.storage.page.ColumnCache;
import io.heliograph.storage.page.PageReader;
import io.heliograph.storage.view.LiveSource;
import io.heliograph.storage.view.SealedReaders;
import io.heliograph.storage.view.StripeView;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Pages of one row each, at times 0, 1, 2, ... */
public final class TimedPages {

  private TimedPages() {}

  private record Row(long time, int rows) implements LiveSource {
    @Override
    public PageSummary summary() {
      return new PageSummary(rows, time, time, 0, 0, List.of());
    }

    @Override
    public PageReader page() {
      throw new IllegalStateException("nobody needs its columns");
    }
  }

  public static SearchSnapshot snapshot(int pages, int pagesAtOnce) {
    return snapshot(pages, pagesAtOnce, 1);
  }

  /** A snapshot with larger pages. */
  static SearchSnapshot snapshot(int pages, int pagesAtOnce, int pageRows) {
    List<Row> rows = IntStream.range(0, pages).mapToObj(time -> new Row(time, pageRows)).toList();
    StripeView view =
        new StripeView(0, 0, new SealedReaders(List.of()), List.of(), Optional.empty(), rows);
    return new SearchSnapshot(
        ServiceScope.ALL,
        LogEnds.NONE,
        List.of(),
        range -> List.of(),
        List.of(view),
        pagesAtOnce,
        ColumnCache.NONE);
  }
}
