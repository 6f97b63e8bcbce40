package io.heliograph.documentstore;

import io.heliograph.storage.file.StorageException;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A retained version of a document. The consumer's thread moves its JSON from memory to a file, and
 * from file to file; any thread may read it concurrently.
 */
final class StoredVersion {

  private final String tenant;
  private final DocumentVersion version;
  private final @Nullable UUID requestId;
  private volatile StoredJson json;

  /** Written and read on the consumer's thread. */
  private boolean isDropped;

  StoredVersion(String tenant, DocumentVersion version, @Nullable UUID requestId, StoredJson json) {
    this.tenant = tenant;
    this.version = version;
    this.requestId = requestId;
    this.json = json;
  }

  String tenant() {
    return tenant;
  }

  DocumentVersion version() {
    return version;
  }

  /** The request ID of the change that created this version. */
  @Nullable UUID requestId() {
    return requestId;
  }

  StoredJson json() {
    return json;
  }

  void moveTo(StoredJson location) {
    json = location;
  }

  /** Marks the version as no longer retained, so that files can omit it. */
  void drop() {
    isDropped = true;
  }

  boolean isDropped() {
    return isDropped;
  }

  /**
   * The version with its JSON.
   *
   * @throws io.heliograph.storage.file.CorruptFileException if the JSON is corrupt
   */
  Document read() {
    if (version.isDeleted()) {
      return new Document(version, "");
    }
    while (true) {
      StoredJson location = json;
      try {
        return new Document(version, location.read(version.sizeBytes()));
      } catch (StorageException e) {
        // The file may have been deleted after the JSON moved to another file.
        if (location.equals(json)) {
          throw e;
        }
      }
    }
  }
}
