package io.heliograph.logindex.pattern;

import io.heliograph.logindex.pattern.PatternSummary.Group;
import io.heliograph.logindex.record.RecordPage;
import io.heliograph.logindex.search.RecordKey;
import io.heliograph.storage.attribute.AttributeSubset;
import io.heliograph.storage.attribute.Level;
import io.heliograph.storage.encoding.ByteInput;
import io.heliograph.storage.encoding.ByteOutput;
import io.heliograph.storage.page.Bytes;
import io.heliograph.storage.page.PageReader;
import io.heliograph.storage.rollup.PageSlices;
import io.heliograph.storage.rollup.RollupKind;
import io.heliograph.storage.rollup.SliceDeletion;
import io.heliograph.storage.rollup.Summaries;
import io.heliograph.storage.table.LongNumbers;
import java.util.List;
import java.util.function.IntUnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The stored summaries of log patterns. Encoding {@linkplain SummaryReduction reduces} a large
 * summary, so its templates, but not its counts, depend on how the records were divided.
 */
public enum PatternRollup implements RollupKind<PatternSummary> {
  INSTANCE;

  @Override
  public String id() {
    return "patterns";
  }

  /** Raise it also when the template of a message changes. */
  @Override
  public int version() {
    return 1;
  }

  /** A scan of a record's body costs far more than a scan of a few numeric columns. */
  @Override
  public double partBytesPerRow() {
    return 4;
  }

  /** Four bytes per record would be several times the size of the records that remain. */
  @Override
  public double frozenPartBytesPerRow() {
    return Summaries.PART_BYTES_PER_ROW;
  }

  @Override
  public PatternSummary newSummary() {
    return new PatternSummary();
  }

  @Override
  public void summarize(PageReader reader, PageSlices<PatternSummary> slices) {
    RecordPage page = new RecordPage(reader);
    PageTemplates templates = new PageTemplates(page, MessageScope.WHOLE);
    List<Bytes> resources =
        AttributeSubset.ofResources(
            page.attributes(Level.RESOURCE), SummaryFilter.RESOURCE_KEYS::contains);
    int[] resourceOfRow = page.resources().toInts();
    int[] severities = page.severities().toInts();
    long[] times = page.orderTimes().toArray();
    slices.forEach((rows, summary) -> {
      IntUnaryOperator templateOf = templates.into(summary.templates());
      LongNumbers groups = new LongNumbers();
      @Nullable SummaryCounts[] counts = new SummaryCounts[rows.count()];
      for (int row : rows.toArray()) {
        int group = groups.number((long) severities[row] << Integer.SIZE | resourceOfRow[row]);
        SummaryCounts ofGroup = counts[group];
        if (ofGroup == null) {
          ofGroup = summary.counts(new Group(resources.get(resourceOfRow[row]), severities[row]));
          counts[group] = ofGroup;
        }
        RecordKey key = new RecordKey(times[row], 0, page.offset(row), page.index(row));
        ofGroup.add(templateOf.applyAsInt(row), 1, times[row], key);
      }
      summary.limitMemory();
    });
  }

  @Override
  public void merge(PatternSummary summary, PatternSummary other) {
    summary.addAll(other);
  }

  @Override
  public void encode(PatternSummary summary, ByteOutput out) {
    summary.reduce();
    PatternSummaryCodec.write(summary, out);
  }

  @Override
  public void decode(ByteInput in, PatternSummary summary) {
    PatternSummaryCodec.read(in, _ -> true, summary);
    summary.limitMemory();
  }

  @Override
  public boolean delete(PatternSummary summary, PatternSummary deleted, SliceDeletion deletion) {
    return new PatternDeletion(summary, deleted, deletion).apply();
  }
}
