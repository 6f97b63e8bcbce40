package io.heliograph.query.document;

import io.heliograph.api.v1.DocumentInfo;
import io.heliograph.documentstore.DocumentKey;
import io.heliograph.documentstore.DocumentVersion;

/** Converts the store's documents to API messages. */
final class DocumentMessages {

  private DocumentMessages() {}

  static DocumentInfo info(DocumentVersion version) {
    return DocumentInfo.newBuilder()
        .setKey(key(version.key()))
        .setVersion(version.version())
        .setChangedUnixNano(version.changedUnixNanos())
        .setPrincipal(version.principal())
        .setSizeBytes(version.sizeBytes())
        .setDeleted(version.isDeleted())
        .setTitle(version.title())
        .setFolder(version.folder())
        .build();
  }

  private static io.heliograph.api.v1.DocumentKey key(DocumentKey key) {
    return io.heliograph.api.v1.DocumentKey.newBuilder()
        .setKind(key.kind())
        .setName(key.name())
        .setOwner(key.isPrivate() ? key.owner() : "")
        .build();
  }
}
