package io.heliograph.objectstore.cache;

import java.util.ArrayList;
import java.util.List;

/** The reads of a search: of each page its head and three columns, a fifth of its bytes. */
record Search(long sizeBytes, int pageBytes, boolean isBackwards) {

  private static final int HEAD_BYTES = 4096;

  /** The reads of each page, in the order of the pages. */
  List<List<Range>> pages() {
    List<List<Range>> pages = new ArrayList<>();
    for (long start = 0; start + pageBytes <= sizeBytes; start += pageBytes) {
      pages.add(
          List.of(
              new Range(start, start + HEAD_BYTES),
              column(start, 2),
              column(start, 13),
              column(start, 7)));
    }
    return isBackwards ? pages.reversed() : pages;
  }

  private Range column(long pageStart, int number) {
    long columnBytes = pageBytes / 15;
    return new Range(pageStart + number * columnBytes, pageStart + (number + 1) * columnBytes);
  }
}
