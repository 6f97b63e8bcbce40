package io.heliograph.analysis.host;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.storage.attribute.AttributeColumns;
import io.heliograph.storage.attribute.AttributeSubset;
import io.heliograph.storage.attribute.Level;
import io.heliograph.storage.origin.OriginColumns;
import io.heliograph.storage.page.Bytes;
import io.heliograph.storage.page.PageReader;
import io.heliograph.storage.page.RowSet;
import io.heliograph.storage.rollup.PageSlices;
import io.heliograph.storage.rollup.RollupKind;
import io.heliograph.storage.rollup.SliceDeletion;
import io.heliograph.storage.rollup.SummaryEntry;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The stored summaries of where services run, for spans and for log records. A summary is a set of
 * OTLP Resources that have only the attributes of a {@link Placement} and the environment.
 */
public enum PlacementRollup implements RollupKind<Set<Bytes>> {
  INSTANCE;

  @Override
  public String id() {
    return "placements";
  }

  @Override
  public int version() {
    return 2;
  }

  @Override
  public boolean supportsScopes() {
    return true;
  }

  @Override
  public Duration resolution() {
    return Duration.ofMinutes(1);
  }

  @Override
  public Set<Bytes> newSummary() {
    return new HashSet<>();
  }

  @Override
  public void summarize(PageReader page, PageSlices<Set<Bytes>> slices) {
    List<Bytes> resources =
        AttributeSubset.ofResources(AttributeColumns.of(page, Level.RESOURCE), Placement::isKey);
    int[] resourceOfRow = page.longs(OriginColumns.RESOURCE).toInts();
    slices.holds(resources.stream().mapToLong(Bytes::length).sum());
    slices.forEach((rows, summary) -> {
      RowSet used = RowSet.none(resources.size());
      for (int row : rows.toArray()) {
        used.add(resourceOfRow[row]);
      }
      for (int resource : used.toArray()) {
        summary.add(resources.get(resource));
      }
    });
  }

  @Override
  public void merge(Set<Bytes> summary, Set<Bytes> other) {
    summary.addAll(other);
  }

  @Override
  public void encode(Set<Bytes> summary, ByteOutput out) {
    out.varint(summary.size());
    summary.forEach(resource -> out.byteString(resource.unsafeArray()));
  }

  @Override
  public void decode(ByteInput in, Set<Bytes> summary) {
    for (int remaining = in.count(); remaining > 0; remaining--) {
      int length = in.size();
      summary.add(Bytes.copyOf(in.array(), in.skip(length), length));
    }
  }

  /** There are no counts to show whether other rows have the resource of a deleted row. */
  @Override
  public boolean delete(Set<Bytes> summary, Set<Bytes> deleted, SliceDeletion deletion) {
    return summary.removeIf(
        resource -> deletion.removes(new SummaryEntry().withResource(resource, Placement.KEYS)));
  }
}
