package io.heliograph.analysis.errors.scan;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.storage.index.Candidates;
import io.heliograph.storage.page.PageReader;
import io.heliograph.storage.rollup.PageSlices;
import io.heliograph.storage.rollup.RollupKind;
import io.heliograph.storage.rollup.SliceDeletion;
import io.heliograph.storage.search.TimeRange;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/**
 * Stores the recordings of each {@link Variant}, by its ID. A minute has all that a query can need,
 * and wider slices have small samples for the queries of long ranges. The summary says whether a
 * query needs a slice, and the details have the recordings. Immutable.
 */
record RecordingRollup(ExceptionStore store) implements RollupKind<RecordingRollup.Samples> {

  /** The recordings per variant in a slice that is wider than a minute. */
  private static final int WIDE_RECORDINGS_MAX = 128;

  /**
   * The summary of a slice.
   *
   * @param times those of the recordings, which can be later than the starts of their spans
   * @param sampled the variants that lack recordings
   */
  record Outline(TimeRange times, List<Levels> sampled) {

    static Outline decode(ByteInput in) {
      TimeRange times = TimeRange.closed(in.u64(), in.u64());
      List<Levels> sampled = new ArrayList<>();
      while (in.remaining() > 0) {
        sampled.add(Levels.decode(in));
      }
      return new Outline(times, sampled);
    }
  }

  /** The levels of a variant's {@link VariantSample}. */
  record Levels(long variantId, int level, int requiredLevel) {

    private static void encode(long variantId, VariantSample sample, ByteOutput out) {
      out.u64(variantId);
      out.varint(sample.level());
      out.varint(sample.requiredLevel());
    }

    private static Levels decode(ByteInput in) {
      return new Levels(in.u64(), in.size(), in.size());
    }
  }

  /** The summary of a slice while it is built. */
  static final class Samples {
    private final Map<Long, VariantSample> byId = new HashMap<>();

    /** Includes the times of the recordings that the samples have dropped. */
    private long firstUnixNanos = Long.MAX_VALUE;

    private long lastUnixNanos = Long.MIN_VALUE;

    Map<Long, VariantSample> byId() {
      return byId;
    }

    private VariantSample of(long variantId) {
      return byId.computeIfAbsent(variantId, _ -> new VariantSample());
    }

    private void include(long first, long last) {
      firstUnixNanos = Math.min(firstUnixNanos, first);
      lastUnixNanos = Math.max(lastUnixNanos, last);
    }
  }

  @Override
  public String id() {
    return "exception-recordings";
  }

  @Override
  public int version() {
    return 3;
  }

  @Override
  public boolean supportsScopes() {
    return true;
  }

  @Override
  public int definition() {
    return ExceptionReads.DEFINITION;
  }

  @Override
  public Candidates pages() {
    return store.pages();
  }

  @Override
  public Duration resolution() {
    return Duration.ofMinutes(1);
  }

  /** Enough for a recording in every row. */
  @Override
  public double partBytesPerRow() {
    return 64;
  }

  @Override
  public Samples newSummary() {
    return new Samples();
  }

  @Override
  public void summarize(PageReader page, PageSlices<Samples> slices) {
    SummarizedPages.summarize(
        store,
        page,
        slices,
        (samples, row) -> {
          samples.include(row.unixNanos(), row.unixNanos());
          samples.of(row.variantId()).add(row.recording());
        });
  }

  @Override
  public void merge(Samples samples, Samples other) {
    samples.include(other.firstUnixNanos, other.lastUnixNanos);
    other.byId.forEach((id, sample) -> samples.of(id).add(sample));
  }

  @Override
  public void reduceWide(Samples samples) {
    samples.byId.values().forEach(sample -> sample.limitTo(WIDE_RECORDINGS_MAX));
  }

  @Override
  public void encode(Samples samples, ByteOutput out) {
    out.u64(samples.firstUnixNanos);
    out.u64(samples.lastUnixNanos);
    samples.byId.forEach((id, sample) -> {
      sample.limitToQuerySize();
      if (sample.level() > 0) {
        Levels.encode(id, sample, out);
      }
    });
  }

  @Override
  public void encodeDetails(Samples samples, ByteOutput out) {
    ByteOutput recordings = new ByteOutput(1 << 10);
    samples.byId.forEach((id, sample) -> {
      Levels.encode(id, sample, out);
      recordings.clear();
      sample.encodeRecordings(recordings);
      out.byteString(recordings);
    });
  }

  @Override
  public void decode(ByteInput in, Samples samples) {
    samples.include(in.u64(), in.u64());
  }

  @Override
  public void decodeDetails(ByteInput in, Samples samples) {
    forEachVariant(
        in,
        (levels, recordings) -> {
          VariantSample sample = samples.of(levels.variantId);
          sample.raiseLevels(levels.level, levels.requiredLevel);
          VariantSample.decodeRecordings(recordings, sample.level(), sample::add);
        });
  }

  @Override
  public boolean delete(Samples samples, Samples deleted, SliceDeletion deletion) {
    return new ExceptionDeletion(store, deletion).fromRecordings(samples.byId, deleted.byId);
  }

  /** Visits each variant of a slice's details, with its encoded recordings. */
  static void forEachVariant(ByteInput details, BiConsumer<Levels, ByteInput> visitor) {
    while (details.remaining() > 0) {
      Levels levels = Levels.decode(details);
      int length = details.count();
      visitor.accept(levels, new ByteInput(details.array(), details.position(), length));
      var _ = details.skip(length);
    }
  }
}
