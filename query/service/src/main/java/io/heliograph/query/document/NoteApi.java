package io.heliograph.query.document;

import io.grpc.BindableService;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.heliograph.api.v1.CreateNoteRequest;
import io.heliograph.api.v1.CreateNoteResponse;
import io.heliograph.api.v1.DeleteNoteRequest;
import io.heliograph.api.v1.DeleteNoteResponse;
import io.heliograph.api.v1.Note;
import io.heliograph.api.v1.NoteServiceGrpc;
import io.heliograph.api.v1.UpdateNoteRequest;
import io.heliograph.api.v1.UpdateNoteResponse;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.base.time.UnixNanos;
import io.heliograph.documentstore.DocumentChange;
import io.heliograph.documentstore.DocumentKey;
import io.heliograph.documentstore.DocumentStore;
import io.heliograph.documentstore.DocumentVersion;
import io.heliograph.query.call.ApiErrors;
import io.heliograph.query.call.CallRunner;
import io.heliograph.query.call.CallScope;
import io.heliograph.query.call.Principal;
import io.heliograph.query.call.Rpcs;
import java.time.InstantSource;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Implements {@code NoteService}. Notes are stored as a separate kind of document. Thread-safe. */
public final class NoteApi implements BindableService {

  /** Attempts per update, because of concurrent changes to the same note. */
  private static final int ATTEMPTS = 5;

  private final DocumentStore store;
  private final Notes notes;
  private final DocumentWriter changes;
  private final CallRunner calls;
  private final InstantSource clock;

  public NoteApi(
      DocumentStore store, DocumentChanges changes, CallRunner calls, InstantSource clock) {
    this.store = store;
    this.notes = new Notes(store);
    this.changes = new DocumentWriter(changes);
    this.calls = calls;
    this.clock = clock;
  }

  @Override
  public ServerServiceDefinition bindService() {
    return new Rpcs(calls, NoteServiceGrpc.getServiceDescriptor())
        .awaited(NoteServiceGrpc.getCreateNoteMethod(), this::create)
        .awaited(NoteServiceGrpc.getUpdateNoteMethod(), this::update)
        .awaited(NoteServiceGrpc.getDeleteNoteMethod(), this::delete)
        .light(
            NoteServiceGrpc.getListNotesMethod(),
            (_, request) -> notes.list(CallScope.current(), request))
        .buildReading(DocumentStore.NAME);
  }

  private CreateNoteResponse create(String tenant, CreateNoteRequest request)
      throws InterruptedException {
    DocumentRequests.checkWritable(tenant);
    long now = UnixNanos.of(clock.instant());
    String json =
        json(
            NoteRequests.created(request, now),
            NoteSubject.of(request.getService(), CallScope.current()));
    UUID id = DocumentRequests.requestId(request.getRequestId());
    DocumentKey key = DocumentKey.ofNote(id.toString().replace("-", ""));
    DocumentVersion saved =
        changes.make(tenant, new DocumentChange(key, 0, Principal.current(), json), id);
    return CreateNoteResponse.newBuilder().setNote(read(saved)).build();
  }

  private UpdateNoteResponse update(String tenant, UpdateNoteRequest request)
      throws InterruptedException {
    DocumentVersion saved =
        change(
            tenant,
            request.getId(),
            request.getBaseVersion(),
            Principal.current(),
            newest -> updated(tenant, newest, request));
    return UpdateNoteResponse.newBuilder().setNote(read(saved)).build();
  }

  private DeleteNoteResponse delete(String tenant, DeleteNoteRequest request)
      throws InterruptedException {
    var _ =
        change(
            tenant, request.getId(), request.getBaseVersion(), Principal.current(), newest -> null);
    return DeleteNoteResponse.getDefaultInstance();
  }

  /**
   * @param baseVersion 0 for the newest version
   * @param json computes the new JSON from the newest version; returns null to delete the note
   */
  private DocumentVersion change(
      String tenant,
      String id,
      long baseVersion,
      String principal,
      Function<DocumentVersion, @Nullable String> json)
      throws InterruptedException {
    DocumentRequests.checkWritable(tenant);
    DocumentKey key = DocumentRequests.noteKey(id);
    for (int attempt = 1; ; attempt++) {
      DocumentVersion newest =
          store
              .newest(tenant, key)
              .filter(it -> !it.isDeleted() && isVisible(it))
              .orElseThrow(() -> missing(key));
      long base = baseVersion == 0 ? newest.version() : baseVersion;
      try {
        DocumentChange change = new DocumentChange(key, base, principal, json.apply(newest));
        return changes.make(tenant, change, UUID.randomUUID());
      } catch (StatusRuntimeException e) {
        boolean isConflict = e.getStatus().getCode() == Status.Code.ABORTED;
        if (!isConflict || baseVersion != 0 || attempt == ATTEMPTS) {
          throw e;
        }
      }
    }
  }

  private String updated(String tenant, DocumentVersion newest, UpdateNoteRequest request) {
    Note before = read(newest);
    Note after = NoteRequests.updated(before, request);
    return json(
        after,
        after.getService().equals(before.getService())
            ? notes.subject(tenant, StoredNote.of(newest).orElseThrow())
            : NoteSubject.of(after.getService(), CallScope.current()));
  }

  private boolean isVisible(DocumentVersion version) {
    TenantScope scope = CallScope.current();
    return scope.isAll()
        || StoredNote.of(version)
            .filter(note -> notes.subject(scope.tenant(), note).isIn(scope))
            .isPresent();
  }

  private static String json(Note note, NoteSubject subject) {
    if (!subject.isIn(CallScope.current())) {
      throw ApiErrors.denied("service: a note must name a service of the caller's teams");
    }
    return StoredNote.json(note.toBuilder().setService(subject.written()).build(), subject.id());
  }

  private Note read(DocumentVersion version) {
    if (!isVisible(version)) {
      throw missing(version.key());
    }
    return StoredNote.of(version)
        .flatMap(note -> notes.read(CallScope.current(), note))
        .orElseThrow(() -> missing(version.key()));
  }

  private static StatusRuntimeException missing(DocumentKey key) {
    return ApiErrors.notFound("no note " + key.name());
  }
}
