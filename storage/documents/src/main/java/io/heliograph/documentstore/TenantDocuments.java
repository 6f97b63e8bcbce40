package io.heliograph.documentstore;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.NANOSECONDS;

import com.google.common.base.Suppliers;
import com.google.common.collect.ConcurrentHashMultiset;
import com.google.common.collect.Multiset;
import io.heliograph.base.limit.Limit;
import io.heliograph.base.limit.LimitUse;
import io.heliograph.documentstore.Rejections.RejectedChange;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A tenant's documents, and the logic that accepts or rejects changes. The outcome depends only on
 * earlier changes. Modified on the consumer thread; any thread may read it.
 */
final class TenantDocuments {

  /** The maximum number of retained versions per document. */
  static final int VERSIONS_MAX = 50;

  /**
   * The limit of a change without {@linkplain DocumentQuota quotas}. The same number of deleted
   * ones is kept for restoring.
   */
  static final int DOCUMENTS_MAX = 10_000;

  /**
   * The maximum number of notes, including deleted ones. They do not count as documents. Replicas
   * must purge the same notes, so the number is a part of the log's format.
   */
  static final int NOTES_MAX = 10_000;

  private static final Limit NOTES =
      new Limit(
          "notes",
          "Notes",
          "Each new note evicts the least recently changed one, which disappears from charts, lists of changes and root-cause analyses. To keep notes for longer, create fewer, such as one per release instead of one per pod.");

  private static final Comparator<DocumentVersion> BY_CHANGE =
      Comparator.comparingLong(DocumentVersion::changedUnixNanos)
          .thenComparing(DocumentVersion::key);

  private final String tenant;

  /** The history of each document: an immutable, non-empty list, oldest version first. */
  private final NavigableMap<DocumentKey, List<StoredVersion>> histories =
      new ConcurrentSkipListMap<>();

  /** The history of each note. Scripts create notes continually, so a new one evicts the oldest. */
  private final Map<DocumentKey, List<StoredVersion>> notes = new ConcurrentHashMap<>();

  private final Rejections rejections = new Rejections();

  /** The existing documents by kind. A change replaces the entry, and the next reader fills it. */
  private final Map<String, Supplier<List<DocumentVersion>>> lists = new ConcurrentHashMap<>();

  private final Multiset<DocumentQuota> liveCounts = ConcurrentHashMultiset.create();
  private int deletedCount;

  /** Every status has these, and each list of states or SLOs reads the status. */
  private volatile DocumentStatistics statistics = new DocumentStatistics(0, 0, 0);

  TenantDocuments(String tenant) {
    this.tenant = tenant;
  }

  /** Whether no change was ever accepted. */
  boolean isEmpty() {
    return histories.isEmpty() && notes.isEmpty();
  }

  /** The retained versions of a document, oldest first; empty if it is unknown. */
  List<StoredVersion> history(DocumentKey key) {
    return historiesFor(key).getOrDefault(key, List.of());
  }

  private Map<DocumentKey, List<StoredVersion>> historiesFor(DocumentKey key) {
    return key.isNote() ? notes : histories;
  }

  /** The newest version of each document, including deleted ones. */
  Stream<StoredVersion> newest() {
    return histories.values().stream().map(List::getLast);
  }

  /** The keys of a kind, including those of deleted documents, in order. */
  Stream<DocumentKey> keys(String kind) {
    return histories.tailMap(new DocumentKey(kind, "", "")).keySet().stream()
        .takeWhile(key -> key.kind().equals(kind));
  }

  List<DocumentVersion> ofKind(String kind) {
    return lists.getOrDefault(kind, List::of).get();
  }

  private void invalidateList(String kind) {
    DocumentKey first = histories.ceilingKey(new DocumentKey(kind, "", ""));
    if (first != null && first.kind().equals(kind)) {
      lists.put(kind, Suppliers.memoize(() -> list(kind)));
    } else {
      lists.remove(kind);
    }
  }

  private List<DocumentVersion> list(String kind) {
    return histories.tailMap(new DocumentKey(kind, "", "")).values().stream()
        .map(history -> history.getLast().version())
        .takeWhile(version -> version.key().kind().equals(kind))
        .filter(version -> !version.isDeleted())
        .toList();
  }

  private int liveCount() {
    return liveCounts.size();
  }

  Stream<LimitUse> limitUses() {
    return Stream.concat(
            Stream.of(DocumentQuota.values())
                .map(quota -> quota.use(tenant, liveCounts.count(quota))),
            Stream.of(NOTES.ofTenant(tenant, notes.size(), NOTES_MAX)))
        .filter(use -> use.used() > 0);
  }

  /** As {@link DocumentStore#evictedNotes}. */
  Optional<String> evictedNotes(long startUnixNanos) {
    if (notes.size() < NOTES_MAX) {
      return Optional.empty();
    }
    return newestNotes()
        .min(BY_CHANGE)
        .map(DocumentVersion::changedUnixNanos)
        .filter(oldest -> Long.compareUnsigned(startUnixNanos, oldest) <= 0)
        .map(oldest ->
            "Notes from before %s may be missing, because a tenant keeps only its %d most recently changed notes."
                .formatted(Instant.ofEpochSecond(NANOSECONDS.toSeconds(oldest) + 1), NOTES_MAX));
  }

  /** The newest version of each note, in no particular order. */
  Stream<DocumentVersion> newestNotes() {
    return notes.values().stream().map(history -> history.getLast().version());
  }

  DocumentStatistics statistics() {
    return statistics;
  }

  private static long sizeBytes(List<StoredVersion> history) {
    return history.stream().mapToLong(version -> version.json().length()).sum();
  }

  Rejections rejections() {
    return rejections;
  }

  /** The result that a change had or would have. */
  sealed interface Decision {

    /** There is a new version, to be {@linkplain TenantDocuments#add added}. */
    record Accepted(StoredVersion version) implements Decision {}

    /** Nothing changes. */
    record Settled(ChangeResult verdict) implements Decision {}
  }

  /** Accepts or rejects a change. Records only rejections; the caller adds an accepted version. */
  Decision decide(DocumentChange change, long receivedUnixNanos, @Nullable UUID requestId) {
    Optional<ChangeResult> earlierResult = earlierResult(change, requestId);
    if (earlierResult.isPresent()) {
      return new Decision.Settled(earlierResult.get());
    }
    List<StoredVersion> history = history(change.key());
    DocumentVersion newest = history.isEmpty() ? null : history.getLast().version();
    Optional<ChangeResult> rejection = rejection(change, newest);
    if (rejection.isPresent()) {
      recordRejection(rejection.get(), newest, requestId);
      return new Decision.Settled(rejection.get());
    }
    return new Decision.Accepted(
        next(change, newest == null ? 1 : newest.version() + 1, receivedUnixNanos, requestId));
  }

  /** The earlier result of the same request. */
  private Optional<ChangeResult> earlierResult(DocumentChange change, @Nullable UUID requestId) {
    if (requestId == null) {
      return Optional.empty();
    }
    List<StoredVersion> history = history(change.key());
    for (StoredVersion stored : history) {
      if (requestId.equals(stored.requestId())) {
        return Optional.of(new ChangeResult.Done(stored.version()));
      }
    }
    RejectedChange rejected = rejections.of(requestId);
    if (rejected == null) {
      return Optional.empty();
    }
    if (rejected.isOverLimit()) {
      return Optional.of(full(change));
    }
    return Optional.of(
        history.stream()
            .map(StoredVersion::version)
            .filter(version -> version.version() >= rejected.newestVersion())
            .findFirst()
            .filter(version -> rejected.newestVersion() > 0)
            .<ChangeResult>map(ChangeResult.Conflict::new)
            .orElseGet(ChangeResult.Unknown::new));
  }

  private Optional<ChangeResult> rejection(
      DocumentChange change, @Nullable DocumentVersion newest) {
    boolean isPut = change.json() != null;
    if (newest == null) {
      return isPut && change.baseVersion() == 0
          ? checkLimit(change)
          : Optional.of(new ChangeResult.Unknown());
    }
    boolean isFromNewest = change.baseVersion() == newest.version();
    if (newest.isDeleted()) {
      return isPut && (isFromNewest || change.baseVersion() == 0)
          ? checkLimit(change)
          : Optional.of(new ChangeResult.Conflict(newest));
    }
    return isFromNewest ? Optional.empty() : Optional.of(new ChangeResult.Conflict(newest));
  }

  private Optional<ChangeResult> checkLimit(DocumentChange change) {
    DocumentQuota quota = DocumentQuota.of(change.key());
    boolean hasRoom =
        change.usesQuotas() ? liveCounts.count(quota) < quota.max() : liveCount() < DOCUMENTS_MAX;
    return change.key().isNote() || hasRoom ? Optional.empty() : Optional.of(full(change));
  }

  private static ChangeResult full(DocumentChange change) {
    return change.usesQuotas()
        ? DocumentQuota.of(change.key()).rejection()
        : new ChangeResult.Full("documents", DOCUMENTS_MAX);
  }

  private void recordRejection(
      ChangeResult rejection, @Nullable DocumentVersion newest, @Nullable UUID requestId) {
    if (requestId != null) {
      rejections.add(
          new RejectedChange(
              requestId,
              newest == null ? 0 : newest.version(),
              rejection instanceof ChangeResult.Full));
    }
  }

  private StoredVersion next(
      DocumentChange change, long number, long receivedUnixNanos, @Nullable UUID requestId) {
    String json = change.json();
    byte[] bytes = json == null ? new byte[0] : json.getBytes(UTF_8);
    JsonObject members = json == null ? JsonObject.EMPTY : JsonObject.of(json);
    DocumentVersion version =
        new DocumentVersion(
            change.key(),
            number,
            receivedUnixNanos,
            change.principal(),
            bytes.length,
            json == null,
            members.title(),
            members.folder());
    return new StoredVersion(
        tenant, version, requestId, json == null ? StoredJson.NONE : StoredJson.of(bytes));
  }

  /**
   * Adds a new version, or one read from a file.
   *
   * @return the key to purge if a limit is now exceeded: the least recently deleted document, or
   *     the least recently changed note
   */
  Optional<DocumentKey> add(StoredVersion stored) {
    DocumentKey key = stored.version().key();
    List<StoredVersion> history = new ArrayList<>(history(key));
    history.add(stored);
    Optional<StoredVersion> oldest =
        history.size() > VERSIONS_MAX ? Optional.of(history.removeFirst()) : Optional.empty();
    set(key, List.copyOf(history));
    oldest.ifPresent(StoredVersion::drop);
    if (notes.size() > NOTES_MAX) {
      return newestNotes().min(BY_CHANGE).map(DocumentVersion::key);
    }
    return deletedCount > DOCUMENTS_MAX ? Optional.of(longestDeleted()) : Optional.empty();
  }

  /** Makes every change of a history, and updates the totals. An empty one removes the key. */
  private void set(DocumentKey key, List<StoredVersion> history) {
    List<StoredVersion> before = history(key);
    if (history.isEmpty()) {
      historiesFor(key).remove(key);
    } else {
      historiesFor(key).put(key, history);
    }
    count(before, -1);
    count(history, 1);
    DocumentStatistics old = statistics;
    statistics =
        new DocumentStatistics(
            liveCount(),
            old.versions() + (key.isNote() ? 0 : history.size() - before.size()),
            old.sizeBytes() + sizeBytes(history) - sizeBytes(before));
    invalidateList(key.kind());
  }

  private void count(List<StoredVersion> history, int delta) {
    if (history.isEmpty() || history.getLast().version().key().isNote()) {
      return;
    }
    if (history.getLast().version().isDeleted()) {
      deletedCount += delta;
    } else {
      DocumentQuota quota = DocumentQuota.of(history.getLast().version().key());
      liveCounts.setCount(quota, liveCounts.count(quota) + delta);
    }
  }

  private DocumentKey longestDeleted() {
    return newest()
        .map(StoredVersion::version)
        .filter(DocumentVersion::isDeleted)
        .min(BY_CHANGE)
        .orElseThrow()
        .key();
  }

  /** Replaces the versions of a document by others with the same numbers. */
  void replace(DocumentKey key, List<StoredVersion> versions) {
    List<StoredVersion> before = history(key);
    set(key, versions);
    before.forEach(StoredVersion::drop);
  }

  /** Purges a document with all its versions. */
  void forget(DocumentKey key) {
    replace(key, List.of());
  }
}
