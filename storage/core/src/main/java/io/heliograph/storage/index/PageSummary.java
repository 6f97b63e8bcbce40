package io.heliograph.storage.index;

import static com.google.common.base.Preconditions.checkArgument;

import java.util.List;
import java.util.function.Predicate;

/**
 * A page's metadata, available without reading the page.
 *
 * @param rowCount the number of rows, at least one
 * @param minTimeUnixNanos earliest event time of a row
 * @param maxTimeUnixNanos latest event time of a row
 * @param minLogOffset offset of the earliest frame with a row in the page
 * @param maxLogOffset offset of the latest frame with a row in the page
 * @param ranges the store's own ranges
 */
public record PageSummary(
    int rowCount,
    long minTimeUnixNanos,
    long maxTimeUnixNanos,
    long minLogOffset,
    long maxLogOffset,
    List<PageRange> ranges) {

  public PageSummary {
    checkArgument(rowCount > 0, "invalid number of rows of a page: %s (expected: > 0)", rowCount);
    checkArgument(minTimeUnixNanos <= maxTimeUnixNanos, "a page's time range is reversed");
    checkArgument(minLogOffset <= maxLogOffset, "a page's log range is reversed");
    ranges = List.copyOf(ranges);
  }

  /**
   * Whether a page that is not indexed can contain a matching row; true if in doubt.
   *
   * @param hasTerm whether the page can contain a term
   */
  public boolean canMatch(Candidates candidates, Predicate<Candidates.Term> hasTerm) {
    return switch (candidates) {
      case Candidates.All ignored -> true;
      case Candidates.None ignored -> false;
      case Candidates.Term term -> hasTerm.test(term);
      case Candidates.Range range ->
          ranges.stream().allMatch(pageRange -> canOverlap(pageRange, range));
      case Candidates.WithoutRange(String name) ->
          ranges.stream().noneMatch(pageRange -> pageRange.name().equals(name));
      case Candidates.AllOf all -> all.parts().stream().allMatch(part -> canMatch(part, hasTerm));
      case Candidates.AnyOf any -> any.parts().stream().anyMatch(part -> canMatch(part, hasTerm));
    };
  }

  private static boolean canOverlap(PageRange pageRange, Candidates.Range range) {
    return !pageRange.name().equals(range.name())
        || (pageRange.min() <= range.max() && pageRange.max() >= range.min());
  }
}
