package io.heliograph.retention;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import io.grpc.StatusRuntimeException;
import io.heliograph.base.blocker.Blocker;
import io.heliograph.base.blocker.Remedy;
import io.heliograph.base.file.FileErrors;
import io.heliograph.base.file.StorageException;
import io.heliograph.base.file.StorageUnavailableException;
import io.heliograph.documentstore.Document;
import io.heliograph.documentstore.DocumentKey;
import io.heliograph.documentstore.DocumentStore;
import io.heliograph.documentstore.DocumentVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Documents of one kind whose changes are delayed, so that a mistake can be undone before it
 * removes data.
 *
 * <p>No timer or pending state is stored. The document's history is enough: every version that was
 * current at some time during the delay is still in force. The times of versions are the server's
 * receive times, so no client can shorten the delay.
 *
 * <p>Example, with a delay of 1 day: version 1 was saved on Friday, version 2 on Monday at 10:00,
 * and version 3 on Monday at 15:00. On Tuesday at 09:00 all three are in force, at 12:00 versions 2
 * and 3, and from 15:00 only version 3.
 *
 * <p>Thread-safe.
 */
final class DelayedDocuments<T> {

  private static final int CACHED_VERSIONS_MAX = 20_000;

  /**
   * @param content empty for a deletion, and for an invalid version
   * @param error why the version is invalid; empty if it is valid
   * @param isUnavailable whether the error is only that its file cannot be read for now
   */
  record Version<T>(
      DocumentVersion info, Optional<T> content, String error, boolean isUnavailable) {

    Version(DocumentVersion info, Optional<T> content, String error) {
      this(info, content, error, false);
    }

    private Blocker blocker(Remedy repair) {
      String subject = "version " + info.version() + " of " + info.key();
      return isUnavailable
          ? new Blocker(subject + " cannot be read: " + error, Remedy.CHECK_DISK)
          : new Blocker(subject + " is invalid: " + error, repair);
    }
  }

  /**
   * @param inForce newest first; not empty
   * @param coversDelay whether the oldest of them is from before the delay
   */
  record History<T>(List<Version<T>> inForce, boolean coversDelay) {

    Version<T> newest() {
      return inForce.getFirst();
    }

    String name() {
      return newest().info.key().name();
    }

    boolean isPending() {
      return inForce.size() > 1 || !coversDelay;
    }

    Stream<T> contents() {
      return inForce.stream().flatMap(version -> version.content.stream());
    }

    /**
     * Why the content in force is not fully known.
     *
     * @param repair replaces an invalid version
     */
    Stream<Blocker> readErrors(Remedy repair) {
      DocumentVersion oldest = inForce.getLast().info;
      Stream<Blocker> invalid =
          inForce.stream()
              .filter(version -> !version.error.isEmpty())
              .map(version ->
                  version.blocker(version.equals(newest()) ? repair : Remedy.AWAIT_DELAY));
      return coversDelay || oldest.version() == 1
          ? invalid
          : Stream.of(
              new Blocker(
                  oldest.key()
                      + " has changed more often during the delay than its history records",
                  Remedy.AWAIT_DELAY));
    }
  }

  private record Key(String tenant, DocumentVersion version) {}

  private final String kind;
  private final DocumentStore store;
  private final Function<String, T> parser;
  private final Cache<Key, T> parsed =
      CacheBuilder.newBuilder().maximumSize(CACHED_VERSIONS_MAX).build();

  /**
   * @param parser throws {@link StatusRuntimeException} if the JSON is invalid
   */
  DelayedDocuments(String kind, DocumentStore store, Function<String, T> parser) {
    this.kind = kind;
    this.store = store;
    this.parser = parser;
  }

  /** Whether the tenant has such documents, or had some. */
  boolean isUsedBy(String tenant) {
    return store.sharedKeys(tenant, kind).findAny().isPresent();
  }

  /**
   * Reads the tenant's documents, including deleted ones, sorted by name.
   *
   * @param settledUnixNanos the time before which changes have taken effect
   */
  List<History<T>> read(String tenant, long settledUnixNanos) {
    List<History<T>> histories = new ArrayList<>();
    for (DocumentKey key : store.sharedKeys(tenant, kind).toList()) {
      List<Version<T>> inForce = new ArrayList<>();
      boolean coversDelay = false;
      for (DocumentVersion version : store.versions(tenant, key)) {
        inForce.add(read(tenant, version));
        coversDelay = version.changedUnixNanos() <= settledUnixNanos;
        if (coversDelay) {
          break;
        }
      }
      if (!inForce.isEmpty()) {
        histories.add(new History<>(inForce, coversDelay));
      }
    }
    return histories;
  }

  private Version<T> read(String tenant, DocumentVersion version) {
    if (version.isDeleted()) {
      return new Version<>(version, Optional.empty(), "");
    }
    try {
      Key key = new Key(tenant, version);
      Optional<T> content =
          Optional.ofNullable(parsed.getIfPresent(key))
              .or(() ->
                  store
                      .read(tenant, version.key(), version.version())
                      .map(Document::json)
                      .map(parser));
      content.ifPresent(value -> parsed.put(key, value));
      return new Version<>(version, content, content.isEmpty() ? "it is no longer stored" : "");
    } catch (StatusRuntimeException e) {
      return new Version<>(
          version, Optional.empty(), String.valueOf(e.getStatus().getDescription()));
    } catch (StorageUnavailableException e) {
      return new Version<>(version, Optional.empty(), FileErrors.reason(e), true);
    } catch (StorageException e) {
      return new Version<>(version, Optional.empty(), "its file is corrupt");
    }
  }
}
