package io.heliograph.storage.partition;

import com.google.common.base.Throwables;
import io.heliograph.base.file.CorruptFileException;
import io.heliograph.base.file.FilePart;
import io.heliograph.base.file.ReadableFile;
import io.heliograph.storage.index.Candidates;
import io.heliograph.storage.index.PageAddress;
import io.heliograph.storage.index.PageIndexReader;
import io.heliograph.storage.index.PageSummary;
import io.heliograph.storage.index.RowCounts;
import io.heliograph.storage.partition.format.PartitionManifest;
import io.heliograph.storage.summary.PartitionSummary;
import io.heliograph.storage.summary.TermProbe;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The index of an evicted partition. Queries use the local summary where possible. Lucene is opened
 * on the remote object only for the postings of terms that the partition contains, and for the
 * tallies of a subset of its pages. Every failure is a {@link CorruptFileException}, and failures
 * are not cached. Thread-safe.
 */
public final class EvictedIndex implements PartitionIndex {

  private static final String PREFIX = LivePartition.INDEX + "/";

  private final PartitionSummary summary;
  private final ReadableFile data;
  private final RemotePartitions remote;

  EvictedIndex(PartitionSummary summary, ReadableFile data, RemotePartitions remote) {
    this.summary = summary;
    this.data = data;
    this.remote = remote;
  }

  /** The page file within the object's data. */
  ReadableFile pageFile() {
    return new FilePart(data, sizeBytes(), data.sizeBytes() - sizeBytes());
  }

  public ReadableFile data() {
    return data;
  }

  /** A frozen rollup within the object's data, in the current format. */
  public ReadableFile converted(ReadableFile rollup) {
    return remote.objects().converted(rollup);
  }

  /** The manifest of the files in the object's data. */
  public PartitionManifest packedManifest() {
    return SealedPartition.parseManifest(Stubs.summary(data.path()), summary.manifest());
  }

  @Override
  public long sizeBytes() {
    return summary.indexBytes();
  }

  @Override
  public boolean canMatch(TermProbe probe) {
    return summary.canMatch(probe);
  }

  @Override
  public List<PageAddress> candidates(Candidates candidates, long minTime, long maxTime) {
    TermProbe probe = new TermProbe(candidates);
    if (!canMatch(probe)) {
      return List.of();
    }
    List<PageAddress> pages =
        summary.pages().stream()
            .filter(page -> overlaps(page.summary(), minTime, maxTime))
            .filter(page -> page.summary().canMatch(candidates, term -> true))
            .toList();
    if (pages.isEmpty() || !probe.hasTerms()) {
      return pages;
    }
    try {
      return lucene().candidates(candidates, minTime, maxTime);
    } catch (IOException e) {
      throw failure(e);
    }
  }

  private static boolean overlaps(PageSummary page, long minTime, long maxTime) {
    return page.maxTimeUnixNanos() >= minTime && page.minTimeUnixNanos() <= maxTime;
  }

  @Override
  public List<PageAddress> tally(
      long minTime, long maxTime, Predicate<PageSummary> isWhole, Consumer<RowCounts> tallies) {
    Optional<List<PageAddress>> others = summary.tally(isWhole, tallies);
    try {
      return others.isPresent() ? others.get() : lucene().tally(minTime, maxTime, isWhole, tallies);
    } catch (IOException e) {
      throw failure(e);
    }
  }

  private PageIndexReader lucene() throws IOException {
    PageIndexReader index = remote.openIndexes().getIfPresent(this);
    if (index == null) {
      index = PageIndexReader.open(files(PREFIX));
      remote.openIndexes().put(this, index);
    }
    return index;
  }

  /** The files that precede the page file and whose names have a prefix, by the rest of it. */
  Map<String, ReadableFile> files(String prefix) {
    ReadableFile all = summary.index(data);
    Map<String, ReadableFile> files = new HashMap<>();
    long offset = 0;
    for (PartitionManifest.FileEntry file : packedManifest().files()) {
      if (file.name().startsWith(prefix)) {
        files.put(
            file.name().substring(prefix.length()), new FilePart(all, offset, file.sizeBytes()));
      }
      offset += file.sizeBytes();
    }
    return files;
  }

  /** Lucene reports a failed read as corruption, with the real cause as a suppressed exception. */
  private CorruptFileException failure(IOException e) {
    return Throwables.getCausalChain(e).stream()
        .flatMap(cause -> Stream.concat(Stream.of(cause), Stream.of(cause.getSuppressed())))
        .filter(CorruptFileException.class::isInstance)
        .map(CorruptFileException.class::cast)
        .findFirst()
        .orElseGet(() -> new CorruptFileException(data.path(), 0, e));
  }

  void close() {
    remote.openIndexes().invalidate(this);
    summary.close();
    data.close();
  }
}
