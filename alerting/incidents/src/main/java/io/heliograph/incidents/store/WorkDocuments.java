package io.heliograph.incidents.store;

import com.google.common.util.concurrent.Striped;
import io.grpc.Status;
import io.heliograph.api.v1.IncidentChange;
import io.heliograph.api.v1.IncidentWork;
import io.heliograph.api.v1.TimelineEntry.Kind;
import io.heliograph.documentstore.DocumentKey;
import io.heliograph.documentstore.DocumentStore;
import io.heliograph.query.document.DocumentChanges;
import io.heliograph.query.document.MessageDocuments;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.Lock;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * The changes that users have made to incidents: one document of the kind {@code incident-work} per
 * incident, with the same name. Thread-safe.
 *
 * <p>They are not in the incident's document, which the leader rewrites every 30 s. Nor do they
 * move in a merge: readers combine the documents, so a comment that is written during the merge is
 * not lost.
 */
public final class WorkDocuments {
  private static final int NOTES_MAX = 500;
  private static final int PINS_MAX = 50;
  private static final int NOTES_BYTES_MAX = 512 << 10;

  /** Beyond this, the oldest assignments and decisions are dropped, so that they never fail. */
  private static final int OTHERS_MAX = 200;

  private final DocumentStore store;
  private final MessageDocuments<IncidentWork> documents;

  /** The users of one server take turns, so that only servers compete for a version. */
  private final Striped<Lock> locks = Striped.lock(64);

  /** A change with the ID of the incident in whose document it is. */
  public record Stored(String incidentId, IncidentChange change) {}

  WorkDocuments(DocumentStore store, DocumentChanges changes) {
    this.store = store;
    this.documents =
        new MessageDocuments<>(
            DocumentKey.INCIDENT_WORK, IncidentWork.getDefaultInstance(), store, changes);
  }

  /** The changes in one document, oldest first. */
  public List<IncidentChange> of(String tenant, String id) {
    return documents
        .all(tenant)
        .getOrDefault(id, IncidentWork.getDefaultInstance())
        .getChangesList();
  }

  /** The documents by name. For many incidents, this is faster than {@link #of}. */
  public Map<String, IncidentWork> all(String tenant) {
    return documents.all(tenant);
  }

  /** Whether a document exists, but cannot be read. */
  public boolean isUnreadable(String tenant, String id) {
    return store
            .newest(tenant, new DocumentKey(DocumentKey.INCIDENT_WORK, id, ""))
            .filter(newest -> !newest.isDeleted())
            .isPresent()
        && documents.find(tenant, id).isEmpty();
  }

  /** The changes that wait for the leader, oldest first. */
  public List<Stored> pending(String tenant) {
    List<Stored> pending = new ArrayList<>();
    all(tenant)
        .forEach((id, work) ->
            work.getChangesList().stream()
                .filter(IncidentChange::getPending)
                .forEach(change -> pending.add(new Stored(id, change))));
    pending.sort(Comparator.comparingLong(one -> one.change.getTimeUnixNano()));
    return pending;
  }

  /**
   * Appends a change, unless the document has one with its ID.
   *
   * @throws io.grpc.StatusRuntimeException if the incident is full, or the write fails
   */
  public void add(String tenant, String id, IncidentChange change) throws InterruptedException {
    change(
        tenant,
        id,
        change.getPrincipal(),
        known ->
            known.getChangesList().stream().anyMatch(one -> one.getId().equals(change.getId()))
                ? known
                : withinLimits(known.toBuilder().addChanges(change), change));
  }

  /** Replaces the change with an ID. */
  public void edit(
      String tenant, Stored stored, String principal, Consumer<IncidentChange.Builder> edit)
      throws InterruptedException {
    change(
        tenant,
        stored.incidentId,
        principal,
        known -> {
          IncidentWork.Builder next = known.toBuilder();
          next.getChangesBuilderList().stream()
              .filter(one -> one.getId().equals(stored.change.getId()))
              .forEach(edit);
          return next.build();
        });
  }

  private void change(
      String tenant, String id, String principal, UnaryOperator<IncidentWork> change)
      throws InterruptedException {
    Lock lock = locks.get(List.of(tenant, id));
    lock.lockInterruptibly();
    try {
      if (isUnreadable(tenant, id)) {
        throw Status.UNAVAILABLE
            .withDescription(
                "the comments of incident %s are unreadable, and a change would replace them; see the server's log"
                    .formatted(id))
            .asRuntimeException();
      }
      var _ = documents.change(tenant, id, principal, change);
    } finally {
      lock.unlock();
    }
  }

  /** Whether a change is a comment or a pin. */
  public static boolean isNote(IncidentChange change) {
    return change.getKind() == Kind.KIND_COMMENT || change.getKind() == Kind.KIND_PIN;
  }

  private static IncidentWork withinLimits(IncidentWork.Builder work, IncidentChange added) {
    List<IncidentChange> all = work.getChangesList();
    List<IncidentChange> notes = all.stream().filter(WorkDocuments::isNote).toList();
    if (isNote(added)) {
      checkLimit(notes.size(), NOTES_MAX, "comments and pins");
      checkLimit(notes.stream().filter(IncidentChange::hasPin).count(), PINS_MAX, "pins");
      checkLimit(
          MessageDocuments.sizeBytes(IncidentWork.newBuilder().addAllChanges(notes).build()),
          NOTES_BYTES_MAX,
          "bytes of comments and pins");
    } else if (all.size() - notes.size() > OTHERS_MAX) {
      checkLimit(
          all.stream().filter(IncidentChange::getPending).count(),
          OTHERS_MAX / 2,
          "changes that wait for a leader");
      all.stream()
          .filter(one -> !isNote(one) && !one.getPending())
          .findFirst()
          .ifPresent(oldest -> work.removeChanges(all.indexOf(oldest)));
    }
    return work.build();
  }

  private static void checkLimit(long used, int max, String unit) {
    if (used > max) {
      throw Status.RESOURCE_EXHAUSTED
          .withDescription(
              "the incident is full; export it and continue in that document (expected: at most %d %s)"
                  .formatted(max, unit))
          .asRuntimeException();
    }
  }

  void deleteExcept(String tenant, Predicate<String> isKept) throws InterruptedException {
    for (String id : all(tenant).keySet()) {
      if (!isKept.test(id)) {
        documents.delete(tenant, id);
      }
    }
  }
}
