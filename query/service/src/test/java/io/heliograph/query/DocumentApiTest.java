package io.heliograph.query;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.StatusRuntimeException;
import io.heliograph.api.v1.DeleteDocumentRequest;
import io.heliograph.api.v1.DocumentInfo;
import io.heliograph.api.v1.DocumentKey;
import io.heliograph.api.v1.DocumentServiceGrpc.DocumentServiceBlockingStub;
import io.heliograph.api.v1.GetDocumentRequest;
import io.heliograph.api.v1.ListDocumentVersionsRequest;
import io.heliograph.api.v1.ListDocumentsRequest;
import io.heliograph.api.v1.ListDocumentsResponse;
import io.heliograph.api.v1.PutDocumentRequest;
import io.heliograph.api.v1.WatchDocumentsRequest;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DocumentApiTest {

  private static final DocumentKey KEY = key("dashboard", "orders", "");

  @TempDir Path directory;
  private QueryFixture fixture;
  private DocumentServiceBlockingStub documents;

  @BeforeEach
  void open() {
    fixture = new QueryFixture(directory);
    documents =
        fixture.stub(DocumentServiceBlockingStub.class, "x-heliograph-principal", "J%C3%B6rg 50%");
  }

  @AfterEach
  void close() {
    fixture.close();
  }

  private static DocumentKey key(String kind, String name, String owner) {
    return DocumentKey.newBuilder().setKind(kind).setName(name).setOwner(owner).build();
  }

  private DocumentInfo put(DocumentKey key, long baseVersion, String json) {
    return documents
        .putDocument(
            PutDocumentRequest.newBuilder()
                .setKey(key)
                .setBaseVersion(baseVersion)
                .setJson(json)
                .build())
        .getInfo();
  }

  private String json(DocumentKey key, long version) {
    return documents
        .getDocument(GetDocumentRequest.newBuilder().setKey(key).setVersion(version).build())
        .getJson();
  }

  @Test
  void kind_team_remains_an_ordinary_document() {
    DocumentKey key = key("team", "Night_Shift", "");
    put(key, 0, "{\"members\": []}");

    assertThat(json(key, 0)).isEqualTo("{\"members\": []}");
    assertThat(
            documents.listDocuments(ListDocumentsRequest.getDefaultInstance()).getDocumentsList())
        .extracting(DocumentInfo::getKey)
        .containsExactly(key);
  }

  @Test
  void document_is_put_read_changed_and_deleted() {
    DocumentInfo made = put(KEY, 0, "{\"title\": \"Orders\"}");
    assertThat(made.getVersion()).isEqualTo(1);
    assertThat(made.getPrincipal()).isEqualTo("Jörg 50%");
    assertThat(json(KEY, 0)).isEqualTo("{\"title\": \"Orders\"}");
    put(KEY, 1, "{}");
    assertThat(json(KEY, 1)).isEqualTo("{\"title\": \"Orders\"}");

    assertThat(
            documents
                .deleteDocument(
                    DeleteDocumentRequest.newBuilder().setKey(KEY).setBaseVersion(2).build())
                .getInfo()
                .getDeleted())
        .isTrue();
    assertThatThrownBy(() -> json(KEY, 0)).hasMessage("NOT_FOUND: no document dashboard/orders");
    assertThatThrownBy(() -> json(KEY, 2)).hasMessage("NOT_FOUND: no document dashboard/orders");
    assertThat(
            documents
                .listDocumentVersions(ListDocumentVersionsRequest.newBuilder().setKey(KEY).build())
                .getVersionsList())
        .extracting(DocumentInfo::getVersion)
        .containsExactly(3L);
  }

  @Test
  void conflict_names_the_author_of_the_newer_version() {
    put(KEY, 0, "{}");
    put(KEY, 1, "{}");
    assertThatThrownBy(() -> put(KEY, 1, "{}"))
        .hasMessageStartingWith("ABORTED: dashboard/orders was changed by Jörg 50% at ")
        .hasMessageEndingWith(": it has version 2 (expected: 1)");
  }

  @Test
  void invalid_request_is_rejected_by_field() {
    Map<String, PutDocumentRequest> wrong =
        Map.of(
            "key.kind", request(key("Dashboard", "a", ""), "{}"),
            "key.name", request(key("dashboard", "../a", ""), "{}"),
            "key.owner", request(key("dashboard", "a", "a\nb"), "{}"),
            "json", request(KEY, "[1]"),
            "request_id", request(KEY, "{}").toBuilder().setRequestId("7").build());
    wrong.forEach((field, request) ->
        assertThatThrownBy(() -> documents.putDocument(request))
            .as(field)
            .isInstanceOf(StatusRuntimeException.class)
            .hasMessageStartingWith("INVALID_ARGUMENT: " + field + ": "));
    assertThatThrownBy(() -> put(KEY, 0, "{\"a\": \"" + "x".repeat(1 << 20) + "\"}"))
        .hasMessage("INVALID_ARGUMENT: json: 1048585 bytes (expected: at most 1048576)");
    assertThatThrownBy(() -> put(KEY, 0, "{\"a\": 1} x"))
        .hasMessageStartingWith("INVALID_ARGUMENT: json: ")
        .hasMessageContaining("line 1, column");
  }

  private static PutDocumentRequest request(DocumentKey key, String json) {
    return PutDocumentRequest.newBuilder().setKey(key).setJson(json).build();
  }

  @Test
  void list_has_the_matches_ordered_by_folder_and_title() {
    put(key("dashboard", "c", ""), 0, "{\"title\": \"beta\", \"folder\": \"Shop\"}");
    put(key("dashboard", "b", ""), 0, "{\"title\": \"Alpha\", \"folder\": \"shop\"}");
    put(key("dashboard", "a", ""), 0, "{\"title\": \"Zeta\"}");
    put(key("saved-search", "s", "ann"), 0, "{\"title\": \"Shop\"}");

    assertThat(names(ListDocumentsRequest.newBuilder())).containsExactly("a", "b", "c");
    assertThat(names(ListDocumentsRequest.newBuilder().setSearch(" BETA  shop")))
        .containsExactly("c");
    assertThat(names(ListDocumentsRequest.newBuilder().setOwner("ann").setKind("saved-search")))
        .containsExactly("s");
    ListDocumentsResponse first =
        documents.listDocuments(ListDocumentsRequest.newBuilder().setLimit(1).build());
    assertThat(first.getDocumentsCount()).isEqualTo(1);
    assertThat(first.getTotal()).isEqualTo(3);
  }

  private java.util.List<String> names(ListDocumentsRequest.Builder request) {
    return documents.listDocuments(request.build()).getDocumentsList().stream()
        .map(document -> document.getKey().getName())
        .toList();
  }

  @Test
  void watcher_is_notified_of_changes_from_its_first_message_on() {
    Iterator<DocumentInfo> changes =
        documents.watchDocuments(WatchDocumentsRequest.newBuilder().setKind("dashboard").build());
    assertThat(changes.next()).isEqualTo(DocumentInfo.getDefaultInstance());
    put(key("saved-search", "s", ""), 0, "{}");
    DocumentInfo made = put(KEY, 0, "{}");
    assertThat(changes.next()).isEqualTo(made);
  }

  @Test
  void responses_are_marked_incomplete_while_the_store_lags() {
    fixture.server.behind = Map.of("documents", "documents may be missing");
    assertThat(documents.listDocuments(ListDocumentsRequest.getDefaultInstance()).getWarningsList())
        .containsExactly("documents may be missing");
    assertThatThrownBy(() -> json(KEY, 0)).hasMessageStartingWith("UNAVAILABLE: ");
  }

  @Test
  void list_omits_incidents_first_and_has_the_contents_that_fit() {
    put(key("incident", "i", ""), 0, "{}");
    String large = "{\"title\": \"t\", \"a\": \"" + "a".repeat(800_000) + "\"}";
    List.of("a", "b", "c").forEach(name -> put(key("dashboard", name, ""), 0, large));

    var list =
        documents.listDocuments(
            ListDocumentsRequest.newBuilder().setLimit(3).setIncludeJson(true).build());

    assertThat(list.getTotal()).isEqualTo(4);
    assertThat(list.getDocumentsList())
        .map(one -> one.getKey().getName() + " " + one.getJson().equals(large))
        .containsExactly("a true", "b true", "c false");
  }
}
