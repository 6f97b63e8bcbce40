package io.heliograph.query.document;

import io.heliograph.documentstore.ChangeResult;
import io.heliograph.documentstore.DocumentChange;
import io.heliograph.documentstore.DocumentKey;
import io.heliograph.documentstore.DocumentStore;
import io.heliograph.documentstore.DocumentVersion;
import io.heliograph.documentstore.JsonObject;
import io.heliograph.query.call.CallShards;
import io.heliograph.query.team.DocumentOwners;
import io.heliograph.query.team.TeamSecrets;
import io.heliograph.query.team.Teams;
import java.util.List;
import java.util.UUID;

/**
 * Keeps a new team from inheriting anything from a deleted team of the same name. Thread-safe.
 *
 * <p>Credentials, documents, secrets and the results of rules refer to a team by its name. The
 * store eventually purges a deleted team's versions, so a document of its own records the deletion.
 * Before the name {@code shop} is taken again:
 *
 * <ol>
 *   <li>That record is written again. Its time distinguishes the new team in credentials, series
 *       and incidents, which cannot be rewritten.
 *   <li>The documents of {@code shop} get the owner {@code shop.deleted}.
 *   <li>The secrets {@code team.shop.*} are deleted.
 * </ol>
 *
 * The team is saved last, so after a failure it is still absent, and a retry repeats the steps.
 */
final class TeamDeletions implements DocumentChanges {

  private final DocumentStore store;
  private final DocumentOwners owners;
  private final Teams teams;
  private final DocumentChanges changes;

  TeamDeletions(DocumentStore store, DocumentOwners owners, DocumentChanges changes) {
    this.store = store;
    this.owners = owners;
    this.teams = new Teams(store);
    this.changes = changes;
  }

  @Override
  public ChangeResult change(String tenant, DocumentChange change, UUID requestId)
      throws InterruptedException {
    if (!change.key().isTeam()) {
      return changes.change(tenant, change, requestId);
    }
    return change.json() == null
        ? delete(tenant, change, requestId)
        : save(tenant, change, requestId);
  }

  private ChangeResult delete(String tenant, DocumentChange change, UUID requestId)
      throws InterruptedException {
    ChangeResult result = changes.change(tenant, change, requestId);
    // The result of a retry may be older than a new team of this name.
    if (result instanceof ChangeResult.Done && !teams.isSaved(tenant, change.key().name())) {
      record(tenant, change);
      owners.warning(tenant).ifPresent(CallShards.current()::warn);
    }
    return result;
  }

  private ChangeResult save(String tenant, DocumentChange change, UUID requestId)
      throws InterruptedException {
    String team = change.key().name();
    long newest = version(tenant, change.key());
    boolean isSaved = teams.isSaved(tenant, team);
    if (change.baseVersion() != newest && (isSaved || change.baseVersion() != 0)) {
      // If this server has not yet applied a deletion, the store would accept this base version.
      // One that no document has gives a conflict, or the earlier result of a retried request.
      return changes.change(
          tenant,
          new DocumentChange(change.key(), Long.MAX_VALUE, change.principal(), change.json()),
          requestId);
    }
    if (!isSaved && (newest != 0 || teams.recreatedUnixNanos(tenant, team) != 0)) {
      record(tenant, change);
      detach(tenant, team, change.principal());
    }
    return changes.change(tenant, change, requestId);
  }

  private void record(String tenant, DocumentChange ofTeam) throws InterruptedException {
    DocumentKey key = DocumentKey.ofTeamDeletion(ofTeam.key().name());
    write(tenant, new DocumentChange(key, version(tenant, key), ofTeam.principal(), "{}"));
  }

  private void detach(String tenant, String team, String principal) throws InterruptedException {
    List<DocumentVersion> documents = owners.ownedBy(tenant, team);
    for (DocumentVersion old : documents) {
      String json = store.read(tenant, old.key(), old.version()).orElseThrow().json();
      write(
          tenant,
          new DocumentChange(
              old.key(),
              old.version(),
              principal,
              JsonObject.appendToTeam(json, DocumentOwners.DELETED_SUFFIX)));
    }
    List<DocumentVersion> secrets =
        store
            .all(tenant)
            .filter(old -> old.key().isSecret() && TeamSecrets.owner(old.key().name()).equals(team))
            .toList();
    for (DocumentVersion old : secrets) {
      write(tenant, new DocumentChange(old.key(), old.version(), principal, null));
    }
    CallShards.current()
        .warn(
            "a deleted team had the name %s: its tokens and sessions stay invalid, its secrets (%d) are now deleted, and its documents (%d) have the owner %s until you assign them"
                .formatted(
                    team, secrets.size(), documents.size(), team + DocumentOwners.DELETED_SUFFIX));
  }

  /** The newest version, which may be a deletion; 0 without one. */
  private long version(String tenant, DocumentKey key) {
    return store.newest(tenant, key).map(DocumentVersion::version).orElse(0L);
  }

  private void write(String tenant, DocumentChange change) throws InterruptedException {
    var _ = new DocumentWriter(changes).make(tenant, change, UUID.randomUUID());
  }
}
