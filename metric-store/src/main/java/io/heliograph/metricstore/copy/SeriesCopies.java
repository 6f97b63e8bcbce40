package io.heliograph.metricstore.copy;

import io.heliograph.base.warning.Warning;
import io.heliograph.metricstore.head.PartDictionary;
import io.heliograph.metricstore.index.PartKind;
import io.heliograph.metricstore.index.SeriesIndex;
import io.heliograph.metricstore.index.SeriesOfParts;
import io.heliograph.metricstore.index.TermLookup;
import io.heliograph.storage.budget.Reservation;
import io.heliograph.storage.budget.SearchBudget;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.IntPredicate;

/**
 * An index of series that were copied from other shards. A series that several shards have is in it
 * several times, in the order of arrival. Filled on one thread, and immutable once it is read.
 */
public final class SeriesCopies implements SeriesIndex {

  /** Memory per series, without its parts and points. */
  private static final long SERIES_BYTES = 220;

  /**
   * One copy of a series.
   *
   * @param ordinals the ordinals of the series' parts, indexed by kind
   * @param timeColumns the time columns of the copy's batch
   */
  // Read in place and never compared.
  @SuppressWarnings("ArrayRecordComponent")
  public record Copy(int[] ordinals, SeriesCopyBatch.Entry entry, List<byte[]> timeColumns) {}

  private final List<PartDictionary> dictionaries =
      PartKind.all().stream().map(PartDictionary::new).toList();
  private final List<Copy> copies = new ArrayList<>();
  private final SeriesOfParts postings = new SeriesOfParts();
  private final Set<Warning> warnings = new LinkedHashSet<>();
  private final Reservation memory;
  private long pointBytes;

  /**
   * @param budget charged for the memory of the copies
   */
  public SeriesCopies(SearchBudget budget) {
    this.memory = new Reservation(budget);
  }

  public void add(SeriesCopyBatch batch) {
    int[][] ordinalCache = new int[PartKind.COUNT][batch.parts().size()];
    Arrays.stream(ordinalCache).forEach(ofKind -> Arrays.fill(ofKind, -1));
    for (SeriesCopyBatch.Entry entry : batch.series()) {
      int[] ordinals = new int[PartKind.COUNT];
      for (int kind = 0; kind < PartKind.COUNT; kind++) {
        int part = entry.parts()[kind];
        if (ordinalCache[kind][part] < 0) {
          ordinalCache[kind][part] = ordinal(dictionaries.get(kind), batch.parts().get(part));
        }
        ordinals[kind] = ordinalCache[kind][part];
      }
      postings.add(copies.size(), ordinals);
      copies.add(new Copy(ordinals, entry, batch.timeColumns()));
      pointBytes += entry.chunk().length;
    }
    batch.timeColumns().forEach(column -> pointBytes += column.length);
    memory.growTo(
        pointBytes
            + SERIES_BYTES * copies.size()
            + dictionaries.stream().mapToLong(PartDictionary::sizeBytes).sum());
  }

  private static int ordinal(PartDictionary dictionary, byte[] part) {
    int ordinal = dictionary.find(part);
    return ordinal < 0 ? dictionary.add(part) : ordinal;
  }

  /** Adds reasons why the copies are incomplete. */
  public void warn(Collection<Warning> reasons) {
    warnings.addAll(reasons);
  }

  public List<Warning> warnings() {
    return List.copyOf(warnings);
  }

  public Copy copy(int series) {
    return copies.get(series);
  }

  @Override
  public int partCount(PartKind kind) {
    return dictionaries.get(kind.index()).size();
  }

  @Override
  public boolean hasPart(PartKind kind, int ordinal) {
    return true;
  }

  @Override
  public byte[] part(PartKind kind, int ordinal) {
    return dictionaries.get(kind.index()).part(ordinal);
  }

  @Override
  public long[] partHash(PartKind kind, int ordinal) {
    return dictionaries.get(kind.index()).hash(ordinal);
  }

  @Override
  public TermLookup terms(PartKind kind) {
    return dictionaries.get(kind.index()).terms();
  }

  @Override
  public int seriesCount() {
    return copies.size();
  }

  @Override
  public int seriesCount(PartKind kind, int ordinal) {
    return postings.count(kind, ordinal);
  }

  @Override
  public boolean anySeries(PartKind kind, int ordinal, IntPredicate test) {
    return postings.anySeries(kind, ordinal, test);
  }

  @Override
  public boolean isSorted() {
    return false;
  }

  @Override
  public boolean isDefined(int series) {
    return true;
  }

  @Override
  public int ordinal(PartKind kind, int series) {
    return copies.get(series).ordinals[kind.index()];
  }
}
