package io.heliograph.cli.document;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status;
import io.heliograph.api.v1.DeleteDocumentRequest;
import io.heliograph.api.v1.DeleteDocumentResponse;
import io.heliograph.api.v1.DocumentInfo;
import io.heliograph.api.v1.DocumentKey;
import io.heliograph.api.v1.DocumentServiceGrpc;
import io.heliograph.api.v1.GetDocumentRequest;
import io.heliograph.api.v1.GetDocumentResponse;
import io.heliograph.api.v1.ListDocumentsRequest;
import io.heliograph.api.v1.ListDocumentsResponse;
import io.heliograph.api.v1.PutDocumentRequest;
import io.heliograph.api.v1.PutDocumentResponse;
import io.heliograph.cli.Console;
import io.heliograph.cli.option.ExitStatus;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DocumentsCommandTest {

  private static final DocumentInfo INFO =
      DocumentInfo.newBuilder()
          .setKey(DocumentKey.newBuilder().setKind("dashboard").setName("orders"))
          .setVersion(4)
          .setTitle("Orders")
          .setPrincipal("ann")
          .setChangedUnixNano(1_700_000_000_000_000_000L)
          .build();

  private final Console console = new Console();

  @TempDir Path directory;

  @AfterEach
  void close() {
    console.close();
  }

  private void answerGet(String json) {
    console.api.answer(
        DocumentServiceGrpc.getGetDocumentMethod(),
        GetDocumentResponse.newBuilder().setInfo(INFO).setJson(json).build());
  }

  @Test
  void documents_are_listed_by_words() throws InterruptedException {
    console.api.answer(
        DocumentServiceGrpc.getListDocumentsMethod(),
        ListDocumentsResponse.newBuilder().addDocuments(INFO).setTotal(2).build());

    assertThat(console.run("documents", "orders", "shop", "--kind", "dashboard")).isZero();

    assertThat(console.api.takeRequest())
        .isEqualTo(
            ListDocumentsRequest.newBuilder()
                .setSearch("orders shop")
                .setKind("dashboard")
                .build());
    assertThat(console.outLines())
        .containsExactly(
            "DOCUMENT          TITLE   FOLDER  CHANGED, UTC         BY",
            "dashboard/orders  Orders          2023-11-14 22:13:20  ann");
    assertThat(console.err()).contains("more results exist");
  }

  @Test
  void document_is_printed_unchanged() throws InterruptedException {
    answerGet("{ \"a\":\n 1 }");

    assertThat(console.run("documents", "get", "saved-search/x", "--version", "2")).isZero();

    assertThat(console.out()).isEqualTo("{ \"a\":\n 1 }" + System.lineSeparator());
    GetDocumentRequest request = (GetDocumentRequest) console.api.takeRequest();
    assertThat(request.getKey().getKind()).isEqualTo("saved-search");
    assertThat(request.getVersion()).isEqualTo(2);
  }

  @Test
  void file_replaces_the_newest_version_unless_it_is_identical() throws Exception {
    answerGet("{}");
    console.api.answer(
        DocumentServiceGrpc.getPutDocumentMethod(),
        PutDocumentResponse.newBuilder().setInfo(INFO).build());
    Path file = Files.writeString(directory.resolve("d.json"), "{}");

    assertThat(console.run("documents", "put", "orders", file.toString())).isZero();
    assertThat(console.api.takeRequest()).isInstanceOf(GetDocumentRequest.class);
    Files.writeString(file, "{\"a\": 1}");
    assertThat(console.run("documents", "put", "orders", file.toString())).isZero();

    assertThat(console.api.takeRequest()).isInstanceOf(GetDocumentRequest.class);
    assertThat(console.api.takeRequest())
        .isEqualTo(
            PutDocumentRequest.newBuilder()
                .setKey(INFO.getKey())
                .setBaseVersion(4)
                .setJson("{\"a\": 1}")
                .build());
  }

  @Test
  void unknown_document_is_not_deleted() throws InterruptedException {
    console.api.fail(DocumentServiceGrpc.getGetDocumentMethod(), Status.NOT_FOUND);
    assertThat(console.run("documents", "delete", "orders")).isEqualTo(ExitStatus.NOT_FOUND);
    assertThat(console.api.takeRequest()).isInstanceOf(GetDocumentRequest.class);

    answerGet("{}");
    console.api.answer(
        DocumentServiceGrpc.getDeleteDocumentMethod(),
        DeleteDocumentResponse.newBuilder()
            .setInfo(INFO.toBuilder().setDeleted(true).setVersion(5))
            .build());
    assertThat(console.run("documents", "delete", "orders")).isZero();
    assertThat(console.api.takeRequest()).isInstanceOf(GetDocumentRequest.class);
    assertThat(((DeleteDocumentRequest) console.api.takeRequest()).getBaseVersion()).isEqualTo(4);
    assertThat(console.out()).contains("deleted");
  }
}
