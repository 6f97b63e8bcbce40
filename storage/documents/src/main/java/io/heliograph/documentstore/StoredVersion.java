package io.heliograph.documentstore;

import io.heliograph.storage.file.StorageException;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A version that the store keeps. The consumer's thread moves its JSON from memory to a file, and
 * from file to file; any thread may read it meanwhile.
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

  /** Of the change that made it. */
  @Nullable UUID requestId() {
    return requestId;
  }

  StoredJson json() {
    return json;
  }

  void moveTo(StoredJson place) {
    json = place;
  }

  /** Newer versions have taken its place: no file needs it any more. */
  void drop() {
    isDropped = true;
  }

  boolean isDropped() {
    return isDropped;
  }

  /**
   * The version with its JSON.
   *
   * @throws io.heliograph.storage.file.CorruptFileException if that is damaged
   */
  Document read() {
    if (version.isDeleted()) {
      return new Document(version, "");
    }
    while (true) {
      StoredJson place = json;
      try {
        return new Document(version, place.read(version.sizeBytes()));
      } catch (StorageException e) {
        // The file may have gone after the JSON had been moved to another.
        if (place.equals(json)) {
          throw e;
        }
      }
    }
  }
}
