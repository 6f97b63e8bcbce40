package io.heliograph.server.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.base.file.StorageException;
import io.heliograph.documentstore.Document;
import io.heliograph.documentstore.DocumentChange;
import io.heliograph.documentstore.DocumentKey;
import io.heliograph.documentstore.DocumentStore;
import io.heliograph.documentstore.DocumentVersion;
import io.heliograph.ingestlog.IngestFrame;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;

/** Documents identified by number, each written once. Confined to one thread. */
final class NumberedDocuments {

  private static final String NAME = "d";

  private final InstantSource clock;
  private final String tenant;
  private final List<Long> acknowledged = new ArrayList<>();
  private long next;

  NumberedDocuments(InstantSource clock, String tenant) {
    this.clock = clock;
    this.tenant = tenant;
  }

  /** The next change. */
  IngestFrame frame() {
    return frame(next++);
  }

  /** The change that puts a document. */
  IngestFrame frame(long number) {
    Instant now = clock.instant();
    return new DocumentChange(key(number), 0, "ann", json(number))
        .toFrame(
            tenant, now.getEpochSecond() * 1_000_000_000L + now.getNano(), new UUID(1, number));
  }

  /** The last change was. */
  void acknowledge() {
    acknowledged.add(next - 1);
  }

  private static DocumentKey key(long number) {
    return new DocumentKey("dashboard", NAME + number, "");
  }

  /** Some are large. */
  private static String json(long number) {
    return "{\"title\": \"" + Long.toString(number).repeat(number % 20 == 0 ? 9_000 : 1) + "\"}";
  }

  /** Each document that was acknowledged is there, made once. */
  void check(DocumentStore store) {
    check(store, acknowledged);
  }

  /** The numbers of all documents that are there, each made once and as it was put. */
  Set<Long> found(DocumentStore store) {
    List<String> warnings = new ArrayList<>();
    Set<Long> found = read(store, tenant, warnings).keySet();
    assertThat(warnings).isEmpty();
    check(store, found);
    return found;
  }

  private void check(DocumentStore store, Collection<Long> numbers) {
    for (long number : numbers) {
      assertThat(store.versions(tenant, key(number)))
          .as("document %s", number)
          .extracting(DocumentVersion::version)
          .containsExactly(1L);
      assertThat(store.read(tenant, key(number), 1)).map(Document::json).hasValue(json(number));
    }
  }

  /**
   * Returns a store's documents by number.
   *
   * @param warnings receives the reasons why a document is missing
   */
  static Map<Long, String> read(DocumentStore store, String tenant, List<String> warnings) {
    Map<Long, String> found = new TreeMap<>();
    store
        .all(tenant)
        .forEach(version -> {
          long number = Long.parseLong(version.key().name().substring(NAME.length()));
          try {
            store
                .read(tenant, version.key(), version.version())
                .ifPresent(document -> found.put(number, document.json()));
          } catch (StorageException e) {
            warnings.add(String.valueOf(e.getMessage()));
          }
        });
    warnings.addAll(store.warnings());
    return found;
  }
}
