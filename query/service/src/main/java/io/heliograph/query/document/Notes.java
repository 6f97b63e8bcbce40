package io.heliograph.query.document;

import com.google.common.collect.MapMaker;
import io.heliograph.api.v1.ListNotesRequest;
import io.heliograph.api.v1.ListNotesResponse;
import io.heliograph.api.v1.Note;
import io.heliograph.api.v1.TimeRange;
import io.heliograph.base.file.StorageException;
import io.heliograph.base.tenant.ServiceNames;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.documentstore.DocumentStore;
import io.heliograph.documentstore.DocumentVersion;
import io.heliograph.query.call.ApiErrors;
import io.heliograph.query.call.Call;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Finds notes. Filtering happens in memory; a note is read once for its service, and whenever it is
 * returned. Thread-safe.
 */
public final class Notes {

  private static final int DEFAULT_NOTES = 200;
  private static final int MAX_NOTES = 1_000;

  private static final Comparator<StoredNote> LATEST_FIRST =
      Comparator.comparingLong(StoredNote::startUnixNanos)
          .reversed()
          .thenComparing(note -> note.version().key());

  /** An entry lasts as long as a store retains its version. */
  private static final Map<DocumentVersion, NoteSubject> SUBJECTS =
      new MapMaker().weakKeys().makeMap();

  private final DocumentStore store;

  public Notes(DocumentStore store) {
    this.store = store;
  }

  /** Handles {@code ListNotes}. A corrupt note is skipped and named in a warning. */
  public ListNotesResponse list(TenantScope scope, ListNotesRequest request) {

    return list(
        scope, request, ApiErrors.limit("limit", request.getLimit(), DEFAULT_NOTES, MAX_NOTES));
  }

  /** Lists notes as part of another response, which is marked as incomplete if some are missing. */
  public ListNotesResponse list(Call call, ListNotesRequest request, int limit) {
    ListNotesResponse listed = list(call.scope(), request, limit);
    if (listed.getWarningsCount() > 0) {
      // A root cause also reads hidden services, whose notes the original warnings can name.
      call.shards()
          .warn("notes: some may be missing in this time range; the list of notes says why");
    }
    return listed;
  }

  private ListNotesResponse list(TenantScope scope, ListNotesRequest request, int limit) {
    List<StoredNote> found = find(scope, request);
    TimeRange range = request.getRange();
    long end = range.getEndUnixNano() == 0 ? Long.MAX_VALUE : range.getEndUnixNano();
    ListNotesResponse.Builder result =
        ListNotesResponse.newBuilder()
            .setTotal(found.size())
            .addAllWarnings(store.warnings(range.getStartUnixNano(), end));
    store.evictedNotes(scope.tenant(), range.getStartUnixNano()).ifPresent(result::addWarnings);
    for (StoredNote note : found.subList(0, Math.min(limit, found.size()))) {
      try {
        read(scope, note).ifPresent(result::addNotes);
      } catch (StorageException e) {
        result.addWarnings("The note " + note.version().key().name() + " can't be read.");
      }
    }
    return result.build();
  }

  private List<StoredNote> find(TenantScope scope, ListNotesRequest request) {
    return store
        .notes(scope.tenant())
        .flatMap(version -> StoredNote.of(version).stream())
        .filter(note -> note.overlaps(request.getRange()))
        .filter(note -> isListed(note, scope, request.getServicesList()))
        .sorted(LATEST_FIRST)
        .toList();
  }

  private boolean isListed(StoredNote note, TenantScope scope, List<String> services) {
    NoteSubject subject = subject(scope.tenant(), note);
    ServiceNames names = scope.services().names().get();
    return subject.isIn(scope)
        && (services.isEmpty()
            || services.stream().anyMatch(text -> subject.isSelectedBy(text, names)));
  }

  /** A corrupt note has only its written name, by which it can be reported and deleted. */
  NoteSubject subject(String tenant, StoredNote note) {
    try {
      return SUBJECTS.computeIfAbsent(
          note.version(),
          _ -> new NoteSubject(note.service(), json(tenant, note).flatMap(StoredNote::identity)));
    } catch (StorageException e) {
      return new NoteSubject(note.service(), Optional.empty());
    }
  }

  /** Empty if the version has just been replaced by newer ones. */
  Optional<Note> read(TenantScope scope, StoredNote note) {
    return json(scope.tenant(), note)
        .flatMap(json ->
            Optional.of(new NoteSubject(note.service(), StoredNote.identity(json)))
                .filter(subject -> subject.isIn(scope))
                .map(subject -> note.with(json, subject.shown(scope.services().names().get()))));
  }

  private Optional<String> json(String tenant, StoredNote note) {
    return store
        .read(tenant, note.version().key(), note.version().version())
        .map(document -> document.json());
  }
}
