package io.heliograph.storage.partition;

import io.heliograph.base.file.CorruptFileException;
import io.heliograph.base.file.StorageUnavailableException;
import io.heliograph.storage.index.Candidates;
import io.heliograph.storage.index.PageAddress;
import io.heliograph.storage.index.PageIndexReader;
import io.heliograph.storage.index.PageSummary;
import io.heliograph.storage.index.PageTallies;
import io.heliograph.storage.index.RowCounts;
import io.heliograph.storage.summary.TermProbe;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.lucene.index.CorruptIndexException;

/** A commit of an index on the local disk. Thread-safe. */
final class LocalIndex implements PartitionIndex {

  /** Keeps the index open until it is closed. */
  record Lease(PageIndexReader reader, Runnable release) implements AutoCloseable {
    @Override
    public void close() {
      release.run();
    }
  }

  private final Path directory;
  private final Supplier<Lease> leases;
  private final long sizeBytes;
  private final Object verification = new Object();

  /** Whether the index's checksums must be verified before its results can be trusted. */
  private volatile boolean isUnverified;

  /**
   * @param directory the partition's directory
   * @param isUnverified whether the files were found on the disk, not written by this process
   */
  LocalIndex(Path directory, Supplier<Lease> leases, long sizeBytes, boolean isUnverified) {
    this.directory = directory;
    this.leases = leases;
    this.sizeBytes = sizeBytes;
    this.isUnverified = isUnverified;
  }

  Lease lease() {
    return leases.get();
  }

  @Override
  public long sizeBytes() {
    return sizeBytes;
  }

  @Override
  public boolean canMatch(TermProbe probe) {
    return true;
  }

  @Override
  public List<PageAddress> candidates(Candidates candidates, long minTime, long maxTime) {
    try (Lease index = lease()) {
      return verified(index.reader()).candidates(candidates, minTime, maxTime);
    } catch (IOException e) {
      throw failure(directory, e);
    }
  }

  @Override
  public List<PageAddress> tally(
      long minTime, long maxTime, Predicate<PageSummary> isWhole, Consumer<RowCounts> tallies) {
    try (Lease index = lease()) {
      return verified(index.reader()).tally(minTime, maxTime, isWhole, tallies);
    } catch (IOException e) {
      throw failure(directory, e);
    }
  }

  Function<PageAddress, RowCounts> pageTallies() {
    PageTallies tallies = new PageTallies();
    return page -> {
      try (Lease index = lease()) {
        return tallies.of(index.reader(), page);
      } catch (IOException e) {
        throw failure(directory, e);
      }
    };
  }

  /*
   * Lucene does not verify the checksums of terms and postings when it reads them, so a flipped
   * bit could hide a page. Reading the files once, at the first search, rules that out.
   */
  private PageIndexReader verified(PageIndexReader index) throws IOException {
    if (isUnverified) {
      synchronized (verification) {
        if (isUnverified) {
          index.verify();
          isUnverified = false;
        }
      }
    }
    return index;
  }

  static RuntimeException failure(Path directory, IOException e) {
    return e instanceof CorruptIndexException
        ? new CorruptFileException(directory.resolve(LivePartition.INDEX), 0, e)
        : new StorageUnavailableException("cannot read the index of " + directory, e);
  }
}
