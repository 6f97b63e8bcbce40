package io.heliograph.gateway.api;

import io.heliograph.api.v1.DocumentKey;
import io.heliograph.api.v1.DocumentServiceGrpc;
import io.heliograph.api.v1.ListDocumentVersionsRequest;
import io.heliograph.api.v1.ListDocumentsRequest;
import io.heliograph.api.v1.ListSecretsRequest;
import io.heliograph.api.v1.SecretServiceGrpc;
import io.heliograph.api.v1.WatchDocumentsRequest;
import io.heliograph.gateway.bridge.StreamFormat;

/** The REST routes for documents and secrets, except those for a single resource. */
final class DocumentPaths {

  private DocumentPaths() {}

  static void addTo(RestRoutes routes) {
    routes
        .unary("/documents", DocumentServiceGrpc.getListDocumentsMethod(), DocumentPaths::list)
        .unary(
            "/documents/{kind}/{name}/versions",
            DocumentServiceGrpc.getListDocumentVersionsMethod(),
            request -> ListDocumentVersionsRequest.newBuilder().setKey(key(request)).build())
        .unary(
            "/secrets",
            SecretServiceGrpc.getListSecretsMethod(),
            request -> ListSecretsRequest.getDefaultInstance())
        .stream(
            "/document-changes",
            DocumentServiceGrpc.getWatchDocumentsMethod(),
            request ->
                WatchDocumentsRequest.newBuilder()
                    .setKind(request.query().text("kind"))
                    .setOwner(request.query().text("owner"))
                    .build(),
            request -> new StreamFormat.ServerSentEvents());
  }

  private static ListDocumentsRequest list(RestRequest request) {
    return ListDocumentsRequest.newBuilder()
        .setKind(request.query().text("kind"))
        .setSearch(request.query().text("search"))
        .setOwner(request.query().text("owner"))
        .setLimit(request.query().count("limit"))
        .build();
  }

  static DocumentKey key(RestRequest request) {
    return DocumentKey.newBuilder()
        .setKind(request.path("kind"))
        .setName(request.path("name"))
        .setOwner(request.query().text("owner"))
        .build();
  }
}
