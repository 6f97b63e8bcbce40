package io.heliograph.server.access;

import com.google.common.collect.MapMaker;
import io.grpc.Status;
import io.heliograph.access.Identity;
import io.heliograph.access.credential.Credential;
import io.heliograph.access.credential.CredentialJson;
import io.heliograph.access.credential.CredentialStore;
import io.heliograph.base.file.CorruptFileException;
import io.heliograph.base.upgrade.UpgradeGate;
import io.heliograph.documentstore.ChangeResult;
import io.heliograph.documentstore.DocumentChange;
import io.heliograph.documentstore.DocumentKey;
import io.heliograph.documentstore.DocumentStore;
import io.heliograph.documentstore.DocumentVersion;
import io.heliograph.query.document.DocumentChanges;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Stores credentials as documents of a tenant that no API call can access. Thread-safe. */
final class CredentialDocuments implements CredentialStore {

  private static final Logger log = LoggerFactory.getLogger(CredentialDocuments.class);

  private static final String TENANT = Identity.CREDENTIAL_TENANT;
  private static final String KIND = "credential";

  private final DocumentStore documents;
  private final DocumentChanges changes;
  private final BooleanSupplier areDocumentsReady;
  private final Supplier<Optional<String>> backup;
  private final UpgradeGate upgradeGate;

  /** Empty for a document that cannot be parsed. An entry lasts as long as its version. */
  private final Map<DocumentVersion, Optional<Credential>> read =
      new MapMaker().weakKeys().makeMap();

  private volatile boolean isReady;

  CredentialDocuments(
      DocumentStore documents,
      DocumentChanges changes,
      BooleanSupplier areDocumentsReady,
      Supplier<Optional<String>> backup,
      UpgradeGate upgradeGate) {
    this.upgradeGate = upgradeGate;
    this.backup = backup;
    this.documents = documents;
    this.changes = changes;
    this.areDocumentsReady = areDocumentsReady;
  }

  @Override
  public UpgradeGate upgradeGate() {
    return upgradeGate;
  }

  @Override
  public boolean isReady() {
    if (!isReady && areDocumentsReady.getAsBoolean()) {
      isReady = true;
    }
    return isReady;
  }

  @Override
  public Optional<Credential> find(String id) {
    return newest(id).flatMap(this::read);
  }

  @Override
  public Stream<Credential> all() {
    return documents
        .all(TENANT)
        .filter(document -> document.key().kind().equals(KIND))
        .flatMap(document -> read(document).stream());
  }

  @Override
  public boolean mayBeRevoked(String id) {
    return !documents.losses().isEmpty() && newest(id).filter(documents::mayBeOutdated).isPresent();
  }

  private Optional<DocumentVersion> newest(String id) {
    return documents.newest(TENANT, key(id)).filter(newest -> !newest.isDeleted());
  }

  private static DocumentKey key(String id) {
    return new DocumentKey(KIND, id, "");
  }

  private Optional<Credential> read(DocumentVersion version) {
    return read.computeIfAbsent(version, _ -> parse(version.key().name(), version));
  }

  private Optional<Credential> parse(String id, DocumentVersion version) {
    try {
      return documents
          .read(TENANT, version.key(), version.version())
          .map(document -> CredentialJson.read(id, document.json()));
    } catch (IllegalArgumentException | CorruptFileException e) {
      log.warn("skipping unreadable credential {}: {}", id, e.getMessage());
      return Optional.empty();
    }
  }

  @Override
  public void add(Credential credential, String principal) throws InterruptedException {
    ChangeResult result =
        change(
            new DocumentChange(
                key(credential.id()), 0, principal, CredentialJson.write(credential)));
    if (!(result instanceof ChangeResult.Done)) {
      throw Status.UNAVAILABLE
          .withDescription("failed to store the credential: " + result)
          .asRuntimeException();
    }
  }

  @Override
  public void replace(Credential credential) throws InterruptedException {
    Optional<DocumentVersion> newest = newest(credential.id());
    if (newest.isPresent()) {
      String json = CredentialJson.write(credential);
      var _ = change(new DocumentChange(newest.get().key(), newest.get().version(), "", json));
    }
  }

  /** After a conflict, the credential was either removed or replaced by another request. */
  @Override
  public void remove(String id, String principal) throws InterruptedException {
    Optional<DocumentVersion> newest = newest(id);
    if (newest.isPresent()
        && change(new DocumentChange(key(id), newest.get().version(), principal, null))
            instanceof ChangeResult.Conflict) {
      remove(id, principal);
    }
  }

  @Override
  public Optional<String> backUp() {
    return backup.get();
  }

  @Override
  public List<String> warnings() {
    return documents.warnings();
  }

  private ChangeResult change(DocumentChange change) throws InterruptedException {
    return changes.change(TENANT, change, UUID.randomUUID());
  }
}
