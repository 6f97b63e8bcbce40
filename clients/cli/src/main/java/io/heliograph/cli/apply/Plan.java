package io.heliograph.cli.apply;

import io.heliograph.api.v1.DeleteDocumentRequest;
import io.heliograph.api.v1.DocumentInfo;
import io.heliograph.api.v1.PutDocumentRequest;
import io.heliograph.api.v1.PutDocumentResponse;
import io.heliograph.api.v1.PutSecretRequest;
import io.heliograph.cli.option.Notices;
import io.heliograph.cli.text.Formats;
import io.heliograph.client.HeliographClient;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * The changes that make a server match the files. It compares three states: the files, the server,
 * and the versions that the source applied. Replacing any other version is a conflict, and no other
 * version is ever deleted.
 */
final class Plan {

  private final ServerDocuments server;
  private final AppliedVersions applied;
  private final Notices notices;
  private final List<Change> changes = new ArrayList<>();
  private final SortedMap<String, String> secrets = new TreeMap<>();
  private final List<String> conflicts = new ArrayList<>();
  private int unchangedCount;

  Plan(ServerDocuments server, AppliedVersions applied, Notices notices) {
    this.server = server;
    this.applied = applied;
    this.notices = notices;
  }

  void add(Definition written) {
    DocumentId id = written.id();
    Optional<DocumentInfo> stored = server.find(id.toString());
    Definition definition = written.withDefaultTeam(stored.map(DocumentInfo::getTeam).orElse(""));
    String storedText = stored.map(info -> id.kind().comparable(server.read(info))).orElse("");
    if (stored.isPresent() && isEqual(id, storedText, id.kind().comparable(definition.json()))) {
      applied.put(stored.get());
      unchangedCount++;
    } else {
      findConflict(id.toString());
      changes.add(new Change(id, stored, storedText, Optional.of(definition)));
    }
  }

  private boolean isEqual(DocumentId id, String stored, String wanted) {
    if (id.kind() == DocumentKind.RECEIVER && ReceiverText.isMasked(stored)) {
      notices.print(id + ": its address was not compared, which needs the administrator's role");
      return ReceiverText.withoutAddresses(stored).equals(ReceiverText.withoutAddresses(wanted));
    }
    return stored.equals(wanted);
  }

  /** Only the server can compare a secret's value, and does so when it is stored. */
  void addSecret(String name, String value) {
    findConflict(SecretValues.id(name));
    secrets.put(name, value);
  }

  private void findConflict(String id) {
    Optional<DocumentInfo> stored = server.find(id);
    if (!applied.ids().contains(id)) {
      stored.ifPresent(info ->
          conflicts.add(
              "%s was not applied by the source %s; it was %s"
                  .formatted(id, applied.source(), lastChange(info))));
    } else if (stored.filter(applied::contains).isEmpty()) {
      conflicts.add(
          id + " was " + stored.map(Plan::lastChange).orElse("deleted") + ", after the last apply");
    }
  }

  private static String lastChange(DocumentInfo info) {
    return "changed by %s at %s UTC"
        .formatted(
            info.getPrincipal().isEmpty() ? "an unnamed user" : info.getPrincipal(),
            Formats.timeSeconds(info.getChangedUnixNano()));
  }

  /** Handles the documents that the source applied and no longer defines. */
  void addRemovals(Set<DocumentId> defined, boolean prunes) {
    for (DocumentId id : appliedDocuments()) {
      if (defined.contains(id)) {
        continue;
      }
      Optional<DocumentInfo> stored = server.find(id.toString());
      if (stored.isEmpty()) {
        applied.remove(id.toString());
      } else if (!prunes) {
        notices.print(id + " is no longer defined; --prune deletes it");
      } else if (applied.contains(stored.get()) && !applied.isOfOtherSource(id.toString())) {
        changes.add(
            new Change(
                id, stored, id.kind().comparable(server.read(stored.get())), Optional.empty()));
      } else {
        notices.print(id + " is not deleted, because a user or another source has taken it over");
        applied.remove(id.toString());
      }
    }
    int total = appliedDocuments().size();
    long deleted = changes.stream().filter(change -> change.definition().isEmpty()).count();
    if (2 * deleted > total) {
      conflicts.add(
          "%d of the %d documents of the source %s would be deleted; check the directory"
              .formatted(deleted, total, applied.source()));
    }
  }

  /** A file that still exists but has lost all its rules suggests that its generator failed. */
  void findEmptiedFiles(Map<DocumentId, Path> withoutRules) {
    for (Change change : changes) {
      Path file = withoutRules.get(change.id());
      if (file != null
          && change.definition().stream().allMatch(one -> one.file().equals(file.toString()))
          && !change.removedRules().isEmpty()) {
        conflicts.add(
            "%s has no rules any more, so all rules of %s would be removed"
                .formatted(file, change.id()));
      }
    }
  }

  private List<DocumentId> appliedDocuments() {
    return applied.ids().stream().flatMap(id -> DocumentId.parse(id).stream()).sorted().toList();
  }

  List<Change> changes() {
    return changes;
  }

  /** The IDs of the secrets that the server does not have yet. */
  List<String> newSecrets() {
    return secrets.keySet().stream()
        .map(SecretValues::id)
        .filter(id -> server.find(id).isEmpty())
        .toList();
  }

  /** The reasons to stop unless the user forces the changes. */
  List<String> conflicts() {
    return conflicts;
  }

  /** Whether the server matches the files, except perhaps in the values of secrets. */
  boolean isEmpty() {
    return changes.isEmpty() && newSecrets().isEmpty() && conflicts.isEmpty();
  }

  int unchangedCount() {
    return unchangedCount;
  }

  /**
   * Makes the changes, each on condition that its document still has the planned version. After a
   * failure, another run continues with the rest.
   *
   * @param progress receives a line for each change that was made
   */
  void execute(HeliographClient client, Consumer<String> progress) {
    if (!changes.isEmpty()) {
      applied.checkWritable(client);
    }
    // A new value is bound to the receivers that refer to it when it is stored.
    int receivers = (int) changes.stream().takeWhile(Plan::precedesSecrets).count();
    try {
      changes.subList(0, receivers).forEach(change -> execute(change, client, progress));
      secrets.forEach((name, value) -> storeSecret(name, value, client, progress));
      changes.stream().skip(receivers).forEach(change -> execute(change, client, progress));
    } finally {
      applied.save(client);
    }
  }

  private static boolean precedesSecrets(Change change) {
    return change.id().kind().compareTo(DocumentKind.RECEIVER) <= 0
        && change.definition().isPresent();
  }

  private void execute(Change change, HeliographClient client, Consumer<String> progress) {
    if (change.definition().isPresent()) {
      PutDocumentRequest.Builder request =
          PutDocumentRequest.newBuilder()
              .setKey(change.id().key())
              .setBaseVersion(change.baseVersion())
              .setJson(change.definition().get().json().toString());
      PutDocumentResponse response = client.documentService().putDocument(request.build());
      response.getWarningsList().forEach(warning -> notices.print(change.id() + ": " + warning));
      applied.put(response.getInfo());
    } else {
      DeleteDocumentRequest.Builder request =
          DeleteDocumentRequest.newBuilder()
              .setKey(change.id().key())
              .setBaseVersion(change.baseVersion());
      client
          .documentService()
          .deleteDocument(request.build())
          .getWarningsList()
          .forEach(warning -> notices.print(change.id() + ": " + warning));
      applied.remove(change.id().toString());
    }
    change.summary().forEach(progress);
  }

  private void storeSecret(
      String name, String value, HeliographClient client, Consumer<String> progress) {
    PutSecretRequest.Builder request =
        PutSecretRequest.newBuilder().setName(name).setValue(value).setSkipIfUnchanged(true);
    DocumentInfo saved = client.secretService().putSecret(request.build()).getInfo();
    applied.put(saved);
    Optional<DocumentInfo> before = server.find(SecretValues.id(name));
    if (!before.equals(Optional.of(saved))) {
      progress.accept((before.isEmpty() ? "create " : "update ") + SecretValues.id(name));
    }
  }
}
