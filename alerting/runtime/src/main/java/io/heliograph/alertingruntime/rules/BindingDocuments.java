package io.heliograph.alertingruntime.rules;

import com.google.common.base.Splitter;
import io.grpc.Status;
import io.heliograph.documentstore.ChangeResult;
import io.heliograph.documentstore.Document;
import io.heliograph.documentstore.DocumentChange;
import io.heliograph.documentstore.DocumentKey;
import io.heliograph.documentstore.DocumentStore;
import io.heliograph.documentstore.DocumentVersion;
import io.heliograph.query.document.DocumentChanges;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads and writes the bindings of secrets: see docs/format/document-store.md. Thread-safe. */
final class BindingDocuments {

  private static final Pattern STORED =
      Pattern.compile(
          "\\{\"version\": 1, \"secret\": \"([0-9@-]+)\", \"targets\": \"([0-9a-f ]+)\"}");

  /**
   * The binding of a secret's current value.
   *
   * @param targets the targets that the secret is bound to; empty if none is stored for this value
   * @param baseVersion the version of the binding's document, for a compare-and-set
   */
  record Binding(DocumentVersion secret, Set<String> targets, long baseVersion) {}

  private final DocumentStore documents;
  private final DocumentChanges changes;

  BindingDocuments(DocumentStore documents, DocumentChanges changes) {
    this.documents = documents;
    this.changes = changes;
  }

  /** Empty if there is no such secret. */
  Optional<Binding> read(String tenant, String name) {
    if (!DocumentKey.isName(name)) {
      return Optional.empty();
    }
    DocumentKey key = DocumentKey.ofSecretBinding(name);
    long base = documents.newest(tenant, key).map(DocumentVersion::version).orElse(0L);
    String json = base == 0 ? "" : documents.read(tenant, key, base).map(Document::json).orElse("");
    Matcher stored = STORED.matcher(json);
    return documents
        .newest(tenant, DocumentKey.ofSecret(name))
        .filter(secret -> !secret.isDeleted())
        .map(secret -> {
          boolean isCurrent = stored.matches() && stored.group(1).equals(valueId(secret));
          return new Binding(
              secret,
              isCurrent ? Set.copyOf(Splitter.on(' ').splitToList(stored.group(2))) : Set.of(),
              base);
        });
  }

  /** Version numbers alone start again when the store forgets a deleted secret. */
  private static String valueId(DocumentVersion secret) {
    return secret.version() + "@" + secret.changedUnixNanos();
  }

  /**
   * Stores the targets of an unbound value.
   *
   * @throws io.grpc.StatusRuntimeException ABORTED if a concurrent request stored other targets
   */
  void write(String tenant, Binding unbound, Set<String> targets) throws InterruptedException {
    String name = unbound.secret.key().name();
    String json =
        "{\"version\": 1, \"secret\": \"%s\", \"targets\": \"%s\"}"
            .formatted(valueId(unbound.secret), String.join(" ", new TreeSet<>(targets)));
    DocumentChange change =
        new DocumentChange(DocumentKey.ofSecretBinding(name), unbound.baseVersion, "", json);
    ChangeResult result = changes.change(tenant, change, UUID.randomUUID());
    if (result instanceof ChangeResult.Done
        || read(tenant, name).filter(binding -> binding.targets.equals(targets)).isPresent()) {
      return;
    }
    throw (result instanceof ChangeResult.Full
            ? Status.RESOURCE_EXHAUSTED.withDescription(
                "binding secret " + name + " failed: too many documents")
            : Status.ABORTED.withDescription(
                "secret " + name + " was bound by another request; try again"))
        .asRuntimeException();
  }
}
