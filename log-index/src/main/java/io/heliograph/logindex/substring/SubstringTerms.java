package io.heliograph.logindex.substring;

import io.heliograph.storage.index.PageRange;
import io.heliograph.storage.index.PageTerms;

/**
 * Adds the n-grams of a page to its terms. Each kind gets the smallest stride that fits its budget,
 * which bounds the cost of random text.
 */
public final class SubstringTerms {

  /**
   * Marks a page that has these terms; older pages are candidates for every substring. It is a
   * range because a hash collision could make a term appear in an older page.
   */
  public static final PageRange INDEXED = new PageRange("substrings", 1, 1);

  private SubstringTerms() {}

  /**
   * Adds the terms of a page.
   *
   * @param text contains each token of the page's text: each maximal sequence of ASCII letters,
   *     digits, {@code _}, {@code .}, {@code -} and non-ASCII characters
   * @param pageBytes the page's encoded size
   */
  public static void collect(String text, int pageBytes, PageTerms terms) {
    Symbols symbols = new Symbols(text);
    for (GramKind kind : GramKind.values()) {
      GramSample sample = new GramSample(symbols, kind, kind.gramsMax(pageBytes));
      PageTerms.TermSet field = terms.field(kind.field());
      field.add(GramKind.strideTerm(takeAtSmallestStride(sample, kind)));
      sample.addTo(field);
    }
  }

  /** Makes a page a candidate for every substring. */
  public static void markUnindexed(PageTerms terms) {
    for (GramKind kind : GramKind.values()) {
      terms.field(kind.field()).add(GramKind.strideTerm(GramKind.UNINDEXED));
    }
  }

  private static int takeAtSmallestStride(GramSample sample, GramKind kind) {
    for (int stride : kind.strides()) {
      if (sample.tryTake(stride)) {
        return stride;
      }
    }
    return GramKind.UNINDEXED;
  }
}
