package io.heliograph.documentstore;

import io.heliograph.ingestlog.FrameKind;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.ingestlog.LogConsumer;
import io.heliograph.ingestlog.LogEntry;
import io.heliograph.ingestlog.Outcomes;
import io.heliograph.storage.DiskSpace;
import io.heliograph.storage.LogPosition;
import io.heliograph.storage.file.FileLinks;
import io.heliograph.storage.file.StoreSnapshot;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes the changes that the log asks for and tells what became of them. Readers see a change
 * before anybody is told of it. A change costs no write: the log has it until the next commit.
 */
final class DocumentConsumer implements LogConsumer {

  private static final Logger log = LoggerFactory.getLogger(DocumentConsumer.class);

  private static final long COMMIT_INTERVAL_NANOS = 30_000_000_000L;
  private static final long UNCOMMITTED_BYTES_MAX = 8 << 20;

  private final Path directory;
  private final LongSupplier nanoTime;
  private final DiskSpace disk;
  private final DocumentFeed feed;
  private final Outcomes<Verdict> outcomes = new Outcomes<>();
  private final AtomicLong malformed = new AtomicLong();

  private volatile DocumentState documents;

  /** By log partition: the first offset whose frame is in no file. */
  private volatile Map<Integer, Long> committed;

  private volatile DocumentFiles files;
  private long committedNanos;

  /** Frames since the last commit that only told the time. */
  private long timeFrames;

  DocumentConsumer(Path directory, LongSupplier nanoTime, DocumentFeed feed, DiskSpace disk) {
    this.disk = disk;
    this.directory = directory;
    this.nanoTime = nanoTime;
    this.feed = feed;
    this.documents = new DocumentState();
    this.files = DocumentFiles.open(directory, documents);
    this.committed = documents.log().ends();
    this.committedNanos = nanoTime.getAsLong();
  }

  /** The state that readers see. */
  DocumentState documents() {
    return documents;
  }

  Outcomes<Verdict> outcomes() {
    return outcomes;
  }

  @Override
  public String name() {
    return DocumentStore.NAME;
  }

  @Override
  public Set<FrameKind> kinds() {
    return Set.of(FrameKind.DOCUMENT, FrameKind.TIME);
  }

  @Override
  public Map<String, Long> leftOut() {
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
    LogState log = documents.log();
    if (position.offset() < log.end(position.partition())) {
      return;
    }
    if (documents.uncommittedBytes() > UNCOMMITTED_BYTES_MAX) {
      commit();
    }
    log.followed().given(position.partition(), frame.receivedUnixNanos());
    if (frame.kind() == FrameKind.DOCUMENT) {
      Verdict verdict = documents.apply(frame);
      log.advance(position.partition(), position.offset() + 1);
      tell(frame, position, verdict);
    } else {
      timeFrames++;
      log.advance(position.partition(), position.offset() + 1);
    }
  }

  private void tell(IngestFrame frame, LogPosition position, Verdict verdict) {
    if (verdict instanceof Verdict.Done(DocumentVersion made)) {
      feed.tell(frame.tenant(), made);
    }
    if (verdict instanceof Verdict.Malformed(String why)) {
      malformed.incrementAndGet();
      log.warn("change of a document left out at {}: {}", position, why);
    }
    outcomes.complete(frame.requestId(), verdict);
  }

  @Override
  public void follow(UUID incarnation, int partition, long startOffset) {
    LogState log = documents.log();
    if (log.followed().incarnation().isEmpty()) {
      // There were no documents before: a server of an earlier release had no such store.
      log.advance(partition, startOffset);
      committed = log.ends();
    }
    log.followed().follow(incarnation);
  }

  @Override
  public void missing(LogEntry.Gap gap) {
    log.warn(
        "changes of documents may be missing: {}: {}", gap.reason().description(), gap.detail());
    documents.log().followed().missing(gap);
  }

  @Override
  public void tick(int partition, long appliedOffset) {
    documents.log().advance(partition, appliedOffset);
    if (nanoTime.getAsLong() - committedNanos >= COMMIT_INTERVAL_NANOS
        && hasNews()
        && !disk.isExhausted()) {
      commit();
    }
  }

  /** The disk rests while only time passes: a restart reads those few frames again. */
  private boolean hasNews() {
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
    Map<Integer, Long> ends = documents.log().ends();
    if (!ends.equals(committed)) {
      files.commit(documents.toCommit());
      documents.committed();
      committed = ends;
      timeFrames = 0;
    }
    committedNanos = nanoTime.getAsLong();
  }

  @Override
  public StoreSnapshot snapshot(FileLinks links) {
    return new StoreSnapshot() {
      @Override
      public void capture() throws IOException {
        // Only the consumer's thread writes, and a file never changes.
        links.discard(directory);
        for (Path file : DocumentFiles.list(directory, DocumentFile.SUFFIX)) {
          links.link(file);
        }
      }
    };
  }

  @Override
  public void rollBack() {
    DocumentState last = new DocumentState();
    files = DocumentFiles.open(directory, last);
    committed = last.log().ends();
    timeFrames = 0;
    documents = last;
  }

  /** Messages for people about data that could not be read from the disk. */
  List<String> damage() {
    return files.damage();
  }

  /** Commits, and tells waiting callers that no answer will come. */
  void close() {
    try {
      // On a full disk the log keeps the changes for the next start.
      if (!disk.isExhausted()) {
        commit();
      }
    } finally {
      outcomes.cancel();
    }
  }
}
