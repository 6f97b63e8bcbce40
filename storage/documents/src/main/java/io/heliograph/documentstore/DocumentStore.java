package io.heliograph.documentstore;

import io.heliograph.base.file.DiskSpace;
import io.heliograph.base.inventory.Inventory;
import io.heliograph.base.limit.LimitUse;
import io.heliograph.consumer.RowDeletion;
import io.heliograph.ingestlog.LogConsumer;
import io.heliograph.ingestlog.Outcomes;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/** The documents of all tenants. Thread-safe. Close it only after its consumer has stopped. */
public final class DocumentStore implements AutoCloseable {

  /** The store's name in threads, logs and metrics. */
  public static final String NAME = "documents";

  private final DocumentFeed feed = new DocumentFeed();
  private final DocumentConsumer consumer;
  private final DeletionMasks masks;
  private final DocumentFilter conversion;

  private DocumentStore(
      Path directory,
      LongSupplier nanoTime,
      DiskSpace disk,
      DocumentFilter filter,
      DocumentFilter conversion,
      DeletionMasks masks,
      Inventory inventory) {
    this.conversion = conversion;
    this.masks = masks;
    this.consumer = new DocumentConsumer(directory, nanoTime, feed, disk, filter, masks, inventory);
  }

  /**
   * Opens the store in {@code directory} at its last commit, creating the directory if necessary.
   *
   * @param nanoTime monotonic clock that paces the commits
   * @throws io.heliograph.base.file.StorageException if the directory can't be used
   */
  public static DocumentStore open(Path directory, LongSupplier nanoTime) {
    return open(
        directory, nanoTime, DiskSpace.UNLIMITED, DocumentFilter.NONE, _ -> DocumentFilter.NONE);
  }

  /**
   * Opens a store that postpones its commits while the disk is exhausted.
   *
   * @param filter removes content that must not be kept, from files and from changes
   * @param deletions removes the quotations of deleted telemetry
   */
  public static DocumentStore open(
      Path directory,
      LongSupplier nanoTime,
      DiskSpace disk,
      DocumentFilter filter,
      Function<RowDeletion, DocumentFilter> deletions) {
    return open(directory, nanoTime, disk, filter, DocumentFilter.NONE, deletions, Inventory.NONE);
  }

  /**
   * Opens a store that records its newest commit in an inventory.
   *
   * @param conversion gives a document the current shape of its kind whenever it is {@linkplain
   *     #read read}, whether it came from a file or from the log. The stored JSON stays as it is
   */
  public static DocumentStore open(
      Path directory,
      LongSupplier nanoTime,
      DiskSpace disk,
      DocumentFilter filter,
      DocumentFilter conversion,
      Function<RowDeletion, DocumentFilter> deletions,
      Inventory inventory) {
    return new DocumentStore(
        directory, nanoTime, disk, filter, conversion, new DeletionMasks(deletions), inventory);
  }

  /** The effects of deletions of telemetry. */
  public DeletionMasks deletions() {
    return masks;
  }

  /** The log consumer that feeds it. */
  public LogConsumer consumer() {
    return consumer;
  }

  /** The outcomes of changes, for callers that append them to the log. */
  public Outcomes<ChangeResult> outcomes() {
    return consumer.outcomes();
  }

  /** The newest version of a document, which may be a deletion. */
  public Optional<DocumentVersion> newest(String tenant, DocumentKey key) {
    List<StoredVersion> history = history(tenant, key);
    return history.isEmpty() ? Optional.empty() : Optional.of(history.getLast().version());
  }

  /**
   * The retained versions of a document, newest first, without those that a deletion has erased.
   */
  public List<DocumentVersion> versions(String tenant, DocumentKey key) {
    List<StoredVersion> all = history(tenant, key);
    return all
        .subList(DeletedHistory.erasedCount(all, logUnixNanos()), all.size())
        .reversed()
        .stream()
        .map(StoredVersion::version)
        .toList();
  }

  /**
   * A version of a document with its JSON; empty if it is not retained. An erased version has only
   * its team.
   *
   * @throws io.heliograph.base.file.CorruptFileException if it is corrupt
   */
  public Optional<Document> read(String tenant, DocumentKey key, long version) {
    return history(tenant, key).stream()
        .filter(kept -> kept.version().version() == version)
        .findFirst()
        .map(StoredVersion::read)
        .map(stored ->
            conversion.appliesTo(key) && !stored.version().isDeleted()
                ? new Document(stored.version(), conversion.filter(tenant, stored))
                : stored);
  }

  private List<StoredVersion> history(String tenant, DocumentKey key) {
    return consumer
        .documents()
        .of(tenant)
        .map(documents -> documents.history(key))
        .orElse(List.of());
  }

  /** The newest version of each existing document except notes, in key order. */
  public Stream<DocumentVersion> all(String tenant) {
    return allWithDeleted(tenant).filter(version -> !version.isDeleted());
  }

  /** As {@link #all}, with the tombstones of the deleted documents. */
  public Stream<DocumentVersion> allWithDeleted(String tenant) {
    return consumer.documents().of(tenant).stream()
        .flatMap(TenantDocuments::newest)
        .map(StoredVersion::version);
  }

  /**
   * The part of {@link #all} that has one kind. It is the same object until such a document
   * changes, so a caller can keep the values that it derives from the list.
   */
  public List<DocumentVersion> ofKind(String tenant, String kind) {
    return consumer
        .documents()
        .of(tenant)
        .map(documents -> documents.ofKind(kind))
        .orElse(List.of());
  }

  public List<LimitUse> limitUses() {
    return tenants().stream()
        .flatMap(tenant -> consumer.documents().of(tenant).stream())
        .flatMap(TenantDocuments::limitUses)
        .toList();
  }

  /** The keys of the tenant's shared documents of a kind, including deleted ones, in order. */
  public Stream<DocumentKey> sharedKeys(String tenant, String kind) {
    return consumer.documents().of(tenant).stream()
        .flatMap(documents -> documents.keys(kind))
        .filter(key -> !key.isPrivate());
  }

  /** The newest version of each existing note, in no particular order. */
  public Stream<DocumentVersion> notes(String tenant) {
    return consumer.documents().of(tenant).stream()
        .flatMap(TenantDocuments::newestNotes)
        .filter(version -> !version.isDeleted());
  }

  /**
   * A warning if notes from this time onwards may have been evicted. For example, 80 notes per hour
   * reach the limit in five days, so a range that starts a week ago gets the warning.
   */
  public Optional<String> evictedNotes(String tenant, long startUnixNanos) {
    return consumer
        .documents()
        .of(tenant)
        .flatMap(documents -> documents.evictedNotes(startUnixNanos));
  }

  /** Names of the tenants that have documents, or had some. */
  public Set<String> tenants() {
    return consumer.documents().tenants();
  }

  /** How many documents a tenant has, and how much disk their versions take. */
  public DocumentStatistics statistics(String tenant) {
    return consumer
        .documents()
        .of(tenant)
        .map(TenantDocuments::statistics)
        .orElse(new DocumentStatistics(0, 0, 0));
  }

  /** The receive time of the last frame that the store has applied; 0 if there was none. */
  public long logUnixNanos() {
    return consumer.documents().logUnixNanos();
  }

  /** Subscribes to a tenant's future changes. */
  public DocumentSubscription subscribe(String tenant) {
    return feed.subscribe(tenant);
  }

  /** Whether a later version may have been in a file that is corrupt or missing. */
  public boolean mayBeOutdated(DocumentVersion version) {
    return consumer.precedesCorruption(version);
  }

  /** The missing or corrupt files whose loss no operator has accepted. */
  public List<DocumentLoss> losses() {
    return consumer.losses();
  }

  /**
   * Durably accepts a loss on this server. The documents stay as they are.
   *
   * @return false if the store does not have exactly this loss
   * @throws io.heliograph.base.file.StorageException if the disk fails; it can be retried
   */
  public boolean accept(DocumentLoss loss) {
    return consumer.accept(loss);
  }

  /** Warnings about data that may be missing from results. */
  public List<String> warnings() {
    return warnings(0, Long.MAX_VALUE);
  }

  /** The warnings for a response about {@code [startUnixNanos, endUnixNanos)}. */
  public List<String> warnings(long startUnixNanos, long endUnixNanos) {
    return Stream.concat(
            losses().stream().map(loss -> loss.blocker().message()),
            missing(startUnixNanos, endUnixNanos).stream())
        .toList();
  }

  /**
   * Warnings about changes in this time range that may be missing.
   *
   * @param endUnixNanos the exclusive end of the range
   */
  public List<String> missing(long startUnixNanos, long endUnixNanos) {
    return consumer.documents().log().missing(startUnixNanos, endUnixNanos);
  }

  /** Commits and closes the store. Idempotent. */
  @Override
  public void close() {
    consumer.close();
  }
}
