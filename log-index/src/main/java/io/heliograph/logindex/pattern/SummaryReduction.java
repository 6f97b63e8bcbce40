package io.heliograph.logindex.pattern;

import com.carrotsearch.hppc.sorting.IndirectSort;
import io.heliograph.logindex.pattern.PatternSummary.Group;
import io.heliograph.storage.page.BytesDictionary;
import java.util.Map;

/**
 * Bounds the size of a {@link PatternSummary}. It generalizes the templates of each group. If a
 * group is still too large, they are merged into patterns, and the rarest of those are omitted. The
 * largest groups are cut first, so a noisy service does not displace the templates of others. Used
 * once; confined to one thread.
 */
final class SummaryReduction {

  /** 20,000 templates of 100 bytes count as 4.4 MiB if they occur in two environments. */
  private static final int SUMMARY_BYTES_MAX = 8 << 20;

  private static final int GROUP_BYTES_MAX = 128 << 10;

  /** The approximate encoded size of a cell, without its template. */
  private static final int CELL_BYTES = 16;

  /** Groups up to this size keep their templates unchanged. */
  private static final int UNCHANGED_CELLS_MAX = 32;

  private static final int OMITTED = -1;

  private final BytesDictionary templates;
  private final TemplateMerge merge;

  /**
   * @param templates receives the merged templates
   */
  SummaryReduction(BytesDictionary templates) {
    this.templates = templates;
    this.merge = new TemplateMerge(templates, () -> {});
  }

  void apply(Map<Group, SummaryCounts> groups) {
    groups.replaceAll((_, counts) ->
        needsGeneralizing(counts) ? counts.replaced(merge.generalize(counts.templates())) : counts);
    long limit =
        groupBytesMax(groups.values().stream().mapToLong(this::sizeBytes).sorted().toArray());
    groups.replaceAll((_, counts) ->
        sizeBytes(counts) > limit
            ? mostFrequent(counts.replaced(merge.patterns(counts.templates())), limit)
            : counts);
  }

  /** Waiting for growth makes the work proportional to the number of new templates. */
  private boolean needsGeneralizing(SummaryCounts counts) {
    return counts.size() > Math.max(UNCHANGED_CELLS_MAX, counts.generalizedSize * 3 / 2)
        || (counts.size() > counts.generalizedSize && sizeBytes(counts) > GROUP_BYTES_MAX);
  }

  /**
   * The greatest limit for groups of these ascending sizes that keeps the summary within its own.
   */
  private static long groupBytesMax(long[] sizes) {
    long left = SUMMARY_BYTES_MAX;
    for (int i = 0; i < sizes.length; i++) {
      long share = left / (sizes.length - i);
      if (sizes[i] > share) {
        return Math.min(share, GROUP_BYTES_MAX);
      }
      left -= Math.min(sizes[i], GROUP_BYTES_MAX);
    }
    return GROUP_BYTES_MAX;
  }

  /** A group that must be cut is halved, so that it can grow for a while. */
  private SummaryCounts mostFrequent(SummaryCounts counts, long limitBytes) {
    if (sizeBytes(counts) <= limitBytes) {
      return counts;
    }
    int[] kept = counts.templates();
    long left = limitBytes / 2;
    for (int cell :
        IndirectSort.mergesort(
            0, kept.length, (one, other) -> Long.compare(counts.count(other), counts.count(one)))) {
      left -= cellBytes(kept[cell]);
      kept[cell] = left < 0 ? OMITTED : kept[cell];
    }
    return counts.replaced(kept);
  }

  private long sizeBytes(SummaryCounts counts) {
    long bytes = 0;
    for (int cell = 0; cell < counts.size(); cell++) {
      bytes += cellBytes(counts.template(cell));
    }
    return bytes;
  }

  private int cellBytes(int template) {
    return CELL_BYTES + templates.length(template);
  }
}
