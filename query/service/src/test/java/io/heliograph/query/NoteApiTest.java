package io.heliograph.query;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.heliograph.api.v1.CreateNoteRequest;
import io.heliograph.api.v1.DeleteNoteRequest;
import io.heliograph.api.v1.DocumentKey;
import io.heliograph.api.v1.DocumentServiceGrpc.DocumentServiceBlockingStub;
import io.heliograph.api.v1.ListDocumentsRequest;
import io.heliograph.api.v1.ListNotesRequest;
import io.heliograph.api.v1.ListNotesResponse;
import io.heliograph.api.v1.Note;
import io.heliograph.api.v1.NoteServiceGrpc.NoteServiceBlockingStub;
import io.heliograph.api.v1.PutDocumentRequest;
import io.heliograph.api.v1.TimeRange;
import io.heliograph.api.v1.UpdateNoteRequest;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NoteApiTest {

  private static final long T = 1_700_000_000_000_000_000L;

  @TempDir Path directory;
  private QueryFixture fixture;
  private NoteServiceBlockingStub notes;

  @BeforeEach
  void open() {
    fixture = new QueryFixture(directory);
    notes = as("ann");
  }

  @AfterEach
  void close() {
    fixture.close();
  }

  private NoteServiceBlockingStub as(String principal) {
    return fixture.stub(NoteServiceBlockingStub.class, "x-heliograph-principal", principal);
  }

  private static CreateNoteRequest.Builder note(String text) {
    return CreateNoteRequest.newBuilder().setText(text).setStartUnixNano(T);
  }

  private Note create(CreateNoteRequest.Builder request) {
    return notes.createNote(request.build()).getNote();
  }

  private static TimeRange range(long start, long end) {
    return TimeRange.newBuilder().setStartUnixNano(T + start).setEndUnixNano(T + end).build();
  }

  private List<String> texts(long start, long end, String... services) {
    ListNotesRequest request =
        ListNotesRequest.newBuilder()
            .setRange(range(start, end))
            .addAllServices(List.of(services))
            .build();
    return notes.listNotes(request).getNotesList().stream().map(Note::getText).toList();
  }

  @Test
  void lists_have_the_notes_that_overlap_their_range_and_concern_their_services() {
    create(note("long").setEndUnixNano(T + 100));
    create(note("ledger").setService("ledger").setStartUnixNano(T + 10));
    create(note("orders").setService("orders").setStartUnixNano(T + 20));

    assertThat(texts(10, 21)).containsExactly("orders", "ledger", "long");
    assertThat(texts(11, 20)).containsExactly("long");
    assertThat(texts(100, 200)).containsExactly("long");
    assertThat(texts(101, 200)).isEmpty();
    assertThat(texts(0, 200, "ledger", "other")).containsExactly("ledger", "long");
    ListNotesResponse one = notes.listNotes(ListNotesRequest.newBuilder().setLimit(1).build());
    assertThat(one.getNotesList()).extracting(Note::getText).containsExactly("orders");
    assertThat(one.getTotal()).isEqualTo(3);
  }

  @Test
  void update_keeps_the_fields_that_are_not_given_and_loses_no_other_change() {
    String service = "🚀".repeat(200);
    Note made = create(note(" a \"deploy\"\nof <b>\n").setService(service));
    assertThat(made.getPrincipal()).isEqualTo("ann");
    UpdateNoteRequest.Builder update =
        UpdateNoteRequest.newBuilder().setId(made.getId()).setEndUnixNano(T + 5);

    Note changed = as("bob").updateNote(update.build()).getNote();
    assertThat(changed)
        .extracting(Note::getText, Note::getService, Note::getEndUnixNano, Note::getPrincipal)
        .containsExactly("a \"deploy\"\nof <b>", service, T + 5, "bob");
    assertThatThrownBy(() -> notes.updateNote(update.setBaseVersion(1).build()))
        .hasMessageContainingAll("ABORTED", "changed by bob");

    notes.deleteNote(DeleteNoteRequest.newBuilder().setId(made.getId()).build());
    assertThat(texts(0, 10)).isEmpty();
    assertThatThrownBy(() -> notes.updateNote(update.clearBaseVersion().build()))
        .hasMessageContaining("NOT_FOUND");
  }

  @Test
  void repeated_request_creates_one_note_at_the_time_of_the_first() {
    CreateNoteRequest.Builder request =
        note("deploy").clearStartUnixNano().setRequestId("0123456789abcdef".repeat(2));
    Note first = create(request);
    assertThat(first.getStartUnixNano()).isGreaterThan(T);
    assertThat(create(request)).isEqualTo(first);
    assertThat(notes.listNotes(ListNotesRequest.getDefaultInstance()).getNotesList())
        .containsExactly(first);
  }

  @Test
  void errors_name_their_cause_and_documents_do_not_reach_notes() {
    assertThatThrownBy(() -> create(note(" ")))
        .hasMessageContaining("text: invalid length: 0 characters");
    assertThatThrownBy(() -> create(note("x".repeat(2_001)))).hasMessageContaining("1 to 2000");
    assertThatThrownBy(() -> create(note("x").setService("s".repeat(201))))
        .hasMessageContaining("service: invalid length: 201");
    assertThatThrownBy(() -> create(note("x").setStartUnixNano(1_700_000_000)))
        .hasMessageContaining("1700000000 (expected: Unix nanoseconds)");
    assertThatThrownBy(() -> create(note("x").setEndUnixNano(T - 1)))
        .hasMessageContaining("end_unix_nano");

    create(note("x"));
    DocumentServiceBlockingStub documents = fixture.stub(DocumentServiceBlockingStub.class);
    assertThat(documents.listDocuments(ListDocumentsRequest.getDefaultInstance()).getTotal())
        .isZero();
    PutDocumentRequest put =
        PutDocumentRequest.newBuilder()
            .setKey(DocumentKey.newBuilder().setKind("time-note").setName("x"))
            .setJson("{}")
            .build();
    assertThatThrownBy(() -> documents.putDocument(put)).hasMessageContaining("NoteService");
  }
}
