package io.heliograph.analysis.schedule;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;
import io.heliograph.base.file.StorageException;
import io.heliograph.documentstore.Document;
import io.heliograph.documentstore.DocumentStore;
import io.heliograph.documentstore.DocumentVersion;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;

/** Reads the documents of one kind, and parses each version once. Thread-safe. */
final class ParsedDocuments<T> {

  private final DocumentStore store;
  private final String kind;
  private final Function<Document, T> parser;

  /** By identity, because a deletion of spans changes a version's JSON, but not its number. */
  private final Map<String, Map<DocumentVersion, T>> byTenant = new ConcurrentHashMap<>();

  /**
   * @param parser throws an {@link IllegalArgumentException} for invalid content
   */
  ParsedDocuments(DocumentStore store, String kind, Function<Document, T> parser) {
    this.store = store;
    this.kind = kind;
    this.parser = parser;
  }

  /** The readable documents, by name. Each other one is reported with the reason. */
  SortedMap<String, T> all(String tenant, Consumer<String> unreadable) {
    Map<DocumentVersion, T> known = byTenant.getOrDefault(tenant, Map.of());
    IdentityHashMap<DocumentVersion, T> current = new IdentityHashMap<>();
    SortedMap<String, T> byName = new TreeMap<>();
    store
        .sharedKeys(tenant, kind)
        .flatMap(key -> store.newest(tenant, key).stream())
        .filter(version -> !version.isDeleted())
        .forEach(version ->
            Optional.ofNullable(known.get(version))
                .or(() -> read(tenant, version, unreadable))
                .ifPresent(parsed -> {
                  current.put(version, parsed);
                  byName.put(version.key().name(), parsed);
                }));
    byTenant.compute(tenant, (_, _) -> current.isEmpty() ? null : current);
    return byName;
  }

  private Optional<T> read(String tenant, DocumentVersion version, Consumer<String> unreadable) {
    try {
      return store.read(tenant, version.key(), version.version()).map(parser);
    } catch (IllegalArgumentException | StorageException e) {
      unreadable.accept("the document " + version.key() + " is unreadable: " + e.getMessage());
      return Optional.empty();
    }
  }

  static <B extends Message.Builder> B merge(JsonFormat.Parser parser, String json, B message) {
    try {
      parser.merge(json, message);
      return message;
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalArgumentException(e.getMessage(), e);
    }
  }
}
