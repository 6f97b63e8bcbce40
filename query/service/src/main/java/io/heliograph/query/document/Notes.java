package io.heliograph.query.document;

import io.heliograph.api.v1.ListNotesRequest;
import io.heliograph.api.v1.ListNotesResponse;
import io.heliograph.api.v1.Note;
import io.heliograph.api.v1.TimeRange;
import io.heliograph.base.file.StorageException;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.documentstore.DocumentStore;
import io.heliograph.query.call.ApiErrors;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Finds notes. Filtering happens in memory; only the returned notes are read. Thread-safe. */
public final class Notes {

  private static final int DEFAULT_NOTES = 200;
  private static final int MAX_NOTES = 1_000;

  private static final Comparator<StoredNote> LATEST_FIRST =
      Comparator.comparingLong(StoredNote::startUnixNanos)
          .reversed()
          .thenComparing(note -> note.version().key());

  private final DocumentStore store;

  public Notes(DocumentStore store) {
    this.store = store;
  }

  /** Handles {@code ListNotes}. A corrupt note is skipped and named in a warning. */
  public ListNotesResponse list(TenantScope scope, ListNotesRequest request) {
    String tenant = scope.tenant();
    int limit = ApiErrors.limit("limit", request.getLimit(), DEFAULT_NOTES, MAX_NOTES);
    List<StoredNote> found = find(scope, request);
    TimeRange range = request.getRange();
    long end = range.getEndUnixNano() == 0 ? Long.MAX_VALUE : range.getEndUnixNano();
    ListNotesResponse.Builder result =
        ListNotesResponse.newBuilder()
            .setTotal(found.size())
            .addAllWarnings(store.warnings(range.getStartUnixNano(), end));
    for (StoredNote note : found.subList(0, Math.min(limit, found.size()))) {
      try {
        read(tenant, note).ifPresent(result::addNotes);
      } catch (StorageException e) {
        result.addWarnings("The note " + note.version().key().name() + " can't be read.");
      }
    }
    return result.build();
  }

  private List<StoredNote> find(TenantScope scope, ListNotesRequest request) {
    Set<String> services = new HashSet<>(request.getServicesList());
    for (String name : request.getServicesList()) {
      scope
          .services()
          .names()
          .get()
          .find(name)
          .forEach(id -> services.addAll(List.of(id.name(), id.qualified())));
    }
    return store
        .notes(scope.tenant())
        .flatMap(version -> StoredNote.of(version).stream())
        .filter(note -> note.overlaps(request.getRange()) && note.appliesTo(services))
        .filter(note -> isInScope(note.service(), scope))
        .sorted(LATEST_FIRST)
        .toList();
  }

  /** A note for all services can be about any of them, so no team has it. */
  static boolean isInScope(String service, TenantScope scope) {
    return scope.isAll() || (!service.isEmpty() && scope.services().contains(service));
  }

  /** Empty if the version has just been replaced by newer ones. */
  Optional<Note> read(String tenant, StoredNote note) {
    return store
        .read(tenant, note.version().key(), note.version().version())
        .map(document -> note.with(document.json()));
  }
}
