package io.heliograph.documentstore;

import io.heliograph.base.file.CorruptFileException;
import io.heliograph.base.file.DiskSpace;
import io.heliograph.base.file.FileLinks;
import io.heliograph.base.file.StorageException;
import io.heliograph.base.file.StoreSnapshot;
import io.heliograph.base.inventory.Inventory;
import io.heliograph.base.log.LogPosition;
import io.heliograph.documentstore.FileCatalogue.Forgotten;
import io.heliograph.ingestlog.FrameKind;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.ingestlog.LogConsumer;
import io.heliograph.ingestlog.LogEntry;
import io.heliograph.ingestlog.Outcomes;
import io.heliograph.ingestlog.RollBackException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies the document changes in the log and reports their outcomes. A change is visible to
 * readers before subscribers and callers are notified. Applying writes nothing to disk, because the
 * log retains the change until the next commit.
 */
final class DocumentConsumer implements LogConsumer {

  private static final Logger log = LoggerFactory.getLogger(DocumentConsumer.class);

  private static final long COMMIT_INTERVAL_NANOS = 30_000_000_000L;
  private static final long UNCOMMITTED_BYTES_MAX = 8 << 20;

  private final Path directory;
  private final LongSupplier nanoTime;
  private final DiskSpace disk;
  private final Inventory inventory;
  private final DocumentFeed feed;
  private final DeletionMasks masks;
  private final Outcomes<ChangeResult> outcomes = new Outcomes<>();
  private final AtomicLong malformed = new AtomicLong();

  private volatile DocumentState documents;

  /** For each log partition, the first offset that is not committed to a file. */
  private volatile Map<Integer, Long> committed;

  /** Held while the files change or are linked, because any thread may accept a loss. */
  private final Object filesLock = new Object();

  private volatile DocumentFiles files;
  private long committedNanos;

  /** The number of time frames since the last commit. */
  private long timeFrames;

  /**
   * Whether any dropped version in a file may have deleted text: after a deletion of telemetry, and
   * after an erasure that a crash or an error may have interrupted.
   */
  private boolean erasesAllDropped = true;

  DocumentConsumer(
      Path directory,
      LongSupplier nanoTime,
      DocumentFeed feed,
      DiskSpace disk,
      DocumentFilter filter,
      DeletionMasks masks,
      Inventory inventory) {
    this.inventory = inventory;
    this.masks = masks;
    this.disk = disk;
    this.directory = directory;
    this.nanoTime = nanoTime;
    this.feed = feed;
    this.documents = new DocumentState(filter);
    this.files = DocumentFiles.open(directory, documents, inventory);
    this.committed = documents.log().ends();
    this.committedNanos = nanoTime.getAsLong();
  }

  /** The state that readers see. */
  DocumentState documents() {
    return documents;
  }

  Outcomes<ChangeResult> outcomes() {
    return outcomes;
  }

  @Override
  public String name() {
    return DocumentStore.NAME;
  }

  @Override
  public Set<FrameKind> kinds() {
    return Set.of(FrameKind.DOCUMENT, FrameKind.TIME, FrameKind.DELETION);
  }

  @Override
  public Map<String, Long> omitted() {
    long frames = malformed.get();
    return frames == 0 ? Map.of() : Map.of("malformed", frames);
  }

  @Override
  public long checkpointedOffset(int partition) {
    return committed.getOrDefault(partition, 0L);
  }

  @Override
  public long passedOffset(int partition) {
    return documents.log().end(partition);
  }

  @Override
  public void apply(IngestFrame frame, LogPosition position) {
    DocumentLogState log = documents.log();
    if (position.offset() < log.end(position.partition())) {
      return;
    }
    if (documents.uncommittedBytes() > UNCOMMITTED_BYTES_MAX) {
      commit();
    }
    log.followed().given(position.partition(), frame.receivedUnixNanos());
    if (frame.kind() == FrameKind.DOCUMENT) {
      ChangeResult result = documents.apply(frame);
      log.advance(position.partition(), position.offset() + 1);
      report(frame, position, result);
    } else if (frame.kind() == FrameKind.DELETION) {
      masks.apply(frame, documents);
      erasesAllDropped = true;
      log.advance(position.partition(), position.offset() + 1);
    } else {
      timeFrames++;
      log.advance(position.partition(), position.offset() + 1);
    }
  }

  private void report(IngestFrame frame, LogPosition position, ChangeResult result) {
    if (result instanceof ChangeResult.Done(DocumentVersion version)) {
      feed.publish(frame.tenant(), version);
    }
    if (result instanceof ChangeResult.Malformed(String reason)) {
      malformed.incrementAndGet();
      log.warn("skipping a malformed document change at {}: {}", position, reason);
    }
    outcomes.complete(frame.requestId(), result);
  }

  @Override
  public void follow(UUID incarnation, int partition, long startOffset) {
    DocumentLogState log = documents.log();
    if (log.followed().incarnation().isEmpty()) {
      // A store that has followed no log is new, so the frames before the start had no documents.
      log.advance(partition, startOffset);
      committed = log.ends();
    }
    log.followed().follow(incarnation);
  }

  @Override
  public void missing(LogEntry.Gap gap) {
    log.warn("document changes may be missing: {}: {}", gap.reason().description(), gap.detail());
    documents.log().followed().missing(gap);
  }

  @Override
  public void tick(int partition, long appliedOffset) {
    if (inventory.isRestored()) {
      throw new RollBackException(
          "store of documents must open its files again", new IOException("a file has returned"));
    }
    continueAfterLoss();
    documents.log().advance(partition, appliedOffset);
    if (nanoTime.getAsLong() - committedNanos >= COMMIT_INTERVAL_NANOS && !disk.isExhausted()) {
      documents.eraseDeleted();
      if (hasChanges() || documents.hasUncommitted()) {
        commit();
      } else if (erasesAllDropped) {
        committedNanos = nanoTime.getAsLong();
        eraseDropped(Set.of());
      }
    }
  }

  /** Reopening would forget what only the memory still knows, such as the revocation of a token. */
  private void continueAfterLoss() {
    if (inventory.hasChanged() && !inventory.isRestored()) {
      synchronized (filesLock) {
        files.continueAfterLoss();
      }
    }
  }

  /**
   * Ignores time frames, so that an idle server does not write. A restart replays those few frames.
   */
  private boolean hasChanges() {
    return frames(documents.log().ends()) - frames(committed) > timeFrames;
  }

  private static long frames(Map<Integer, Long> ends) {
    return ends.values().stream().mapToLong(Long::longValue).sum();
  }

  @Override
  public void checkpoint(int partition, long appliedOffset) {
    documents.log().advance(partition, appliedOffset);
    commit();
  }

  private void commit() {
    continueAfterLoss();
    Map<Integer, Long> ends = documents.log().ends();
    documents.eraseDeleted();
    DocumentFiles.Commit added = documents.toCommit();
    if (!ends.equals(committed) || documents.hasUncommitted()) {
      synchronized (filesLock) {
        files.commit(added);
      }
      documents.committed();
      committed = ends;
      timeFrames = 0;
    }
    committedNanos = nanoTime.getAsLong();
    eraseDropped(Set.copyOf(added.forgotten()));
  }

  /** Removes the earlier content of purged documents from the files. All must be committed. */
  private void eraseDropped(Set<Forgotten> purged) {
    boolean isAll = erasesAllDropped;
    erasesAllDropped = true;
    try {
      synchronized (filesLock) {
        files.eraseDropped(
            old -> isAll || purged.contains(new Forgotten(old.tenant(), old.version().key())));
      }
      erasesAllDropped = false;
    } catch (IOException | StorageException e) {
      log.warn("cannot erase deleted content in {}; retrying in 30 s", directory, e);
    }
  }

  @Override
  public StoreSnapshot snapshot(FileLinks links) {
    return new StoreSnapshot() {
      @Override
      public void capture() throws IOException {
        synchronized (filesLock) {
          files.link(links);
        }
      }

      /* No restore would use a corrupt snapshot, and in time it would displace the intact ones. */
      @Override
      public void finish() throws IOException {
        List<String> corruption = new ArrayList<>();
        DocumentVerifier.verifySnapshot(links.linkOf(directory), corruption::add);
        if (!corruption.isEmpty()) {
          log.error("a corrupt document prevents snapshots: {}", String.join("; ", corruption));
          // All tenants see this message, so it names no document.
          throw new CorruptFileException(directory, 0, "a document is corrupt");
        }
      }
    };
  }

  @Override
  public void rollBack() {
    DocumentState last = new DocumentState(documents.filter());
    synchronized (filesLock) {
      files = DocumentFiles.open(directory, last, inventory);
    }
    committed = last.log().ends();
    timeFrames = 0;
    documents = last;
  }

  List<DocumentLoss> losses() {
    return files.losses();
  }

  boolean accept(DocumentLoss loss) {
    synchronized (filesLock) {
      return files.accept(loss);
    }
  }

  boolean precedesCorruption(DocumentVersion version) {
    return files.precedesCorruption(version);
  }

  /** Commits, and cancels the callers that are waiting for an outcome. */
  void close() {
    try {
      // On a full disk the log retains the changes for the next startup.
      if (!disk.isExhausted()) {
        commit();
      }
    } finally {
      outcomes.cancel();
      masks.outcomes().cancel();
    }
  }
}
