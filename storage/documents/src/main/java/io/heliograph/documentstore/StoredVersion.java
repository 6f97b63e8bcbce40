package io.heliograph.documentstore;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.heliograph.base.file.CorruptFileException;
import io.heliograph.base.file.StorageException;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A retained version of a document. The consumer's thread moves its JSON from memory to a file, and
 * from file to file; any thread may read it concurrently.
 */
final class StoredVersion {

  /** Held while a file is replaced under its own name, until its versions have moved. */
  static final Object REWRITING = new Object();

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
   * @throws io.heliograph.base.file.CorruptFileException if the JSON is corrupt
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
        synchronized (REWRITING) {
          if (location.equals(json)) {
            throw e;
          }
        }
      }
    }
  }

  /** The same version for another file. It stays when this one is dropped. */
  StoredVersion copy() {
    return new StoredVersion(tenant, version, requestId, json);
  }

  /** A filtered copy in memory, or this version if it is unaffected or corrupt. */
  StoredVersion filtered(DocumentFilter filter) {
    if (version.isDeleted() || !filter.appliesTo(version.key())) {
      return this;
    }
    Document document;
    try {
      document = read();
    } catch (CorruptFileException e) {
      // Reads of this version fail too, and report it.
      return this;
    }
    String kept = filter.filter(tenant, document);
    return kept.equals(document.json()) ? this : with(kept);
  }

  /** A copy in memory that has only the team, or this version if it has no more. */
  StoredVersion erased() {
    if (version.sizeBytes() <= "{}".length()) {
      return this;
    }
    try {
      String content = read().json();
      String kept = JsonObject.onlyTeam(content);
      return kept.equals(content) ? this : with(kept);
    } catch (CorruptFileException e) {
      // The owner stays unknown.
      return with("{\"team\":\"?\"}");
    }
  }

  private StoredVersion with(String kept) {
    JsonObject members = JsonObject.of(kept);
    byte[] bytes = kept.getBytes(UTF_8);
    DocumentVersion resized =
        new DocumentVersion(
            version.key(),
            version.version(),
            version.changedUnixNanos(),
            version.principal(),
            bytes.length,
            false,
            members.title(),
            members.folder());
    return new StoredVersion(tenant, resized, requestId, StoredJson.of(bytes));
  }
}
