package io.heliograph.alertingruntime.rules;

import io.heliograph.alertingruntime.rules.BindingDocuments.Binding;
import io.heliograph.documentstore.ChangeResult;
import io.heliograph.documentstore.Document;
import io.heliograph.documentstore.DocumentChange;
import io.heliograph.documentstore.DocumentKey;
import io.heliograph.documentstore.DocumentStore;
import io.heliograph.query.alert.AlertDocuments;
import io.heliograph.query.call.ApiErrors;
import io.heliograph.query.document.DocumentChanges;
import io.heliograph.query.team.TeamSecrets;
import io.heliograph.receiver.ingest.Tenants;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.BinaryOperator;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Keeps a secret from being sent to a new address. A value is bound to the receivers and settings
 * that name it when it is stored, or else to the first receiver that is saved with it. Thread-safe.
 */
final class SecretBindings implements DocumentChanges {

  /*
   * A binding is written lazily, before the next change to a receiver or a secret. Until then the
   * saved receivers are the binding.
   */

  private static final String REMEDY =
      "; store the value under a new name, or delete the secret, save the receiver and store the secret again";

  private final DocumentStore documents;
  private final DocumentChanges changes;
  private final BindingDocuments bindings;
  private final BinaryOperator<String> secrets;
  private final List<SecretUse> settingsUses;

  /**
   * @param secrets expands the references to a tenant's secrets, without checking their bindings
   * @param settingsUrls URLs from the settings, which may reference secrets of the default tenant
   */
  SecretBindings(
      DocumentStore documents,
      DocumentChanges changes,
      BinaryOperator<String> secrets,
      List<String> settingsUrls) {
    this.documents = documents;
    this.changes = changes;
    this.bindings = new BindingDocuments(documents, changes);
    this.secrets = secrets;
    this.settingsUses = settingsUrls.stream().map(SecretUse::ofUrl).toList();
  }

  /**
   * Expands a field of a receiver, after checking all of the receiver's secrets.
   *
   * @throws IllegalStateException if one can't be read, or is not bound to the receiver's address
   */
  String expand(String tenant, SecretUse use, String field) {
    UnaryOperator<String> values = snapshot(tenant);
    for (String name : use.names()) {
      var _ = values.apply(name);
      if (!use.isWholeUrl(name)) {
        String target =
            use.target(values)
                .orElseThrow(() ->
                    new IllegalStateException(
                        "invalid address: the URL is malformed after its secrets are expanded"));
        Set<String> targets = targets(tenant, name, values);
        if (!targets.contains(target)) {
          throw new IllegalStateException(
              targets.isEmpty()
                  ? "secret " + name + ": not bound to an address yet; save the receiver first"
                  : boundElsewhere(name));
        }
      }
    }
    return SecretUse.expand(field, values);
  }

  private static String boundElsewhere(String name) {
    return "secret " + name + ": bound to another address" + REMEDY;
  }

  /** Reads each value once, so that the checked value is the one that is sent. */
  private UnaryOperator<String> snapshot(String tenant) {
    Map<String, String> values = new HashMap<>();
    return name ->
        values.computeIfAbsent(name, _ -> secrets.apply(tenant, SecretUse.reference(name)));
  }

  private Set<String> targets(String tenant, String name, UnaryOperator<String> values) {
    Set<String> stored = bindings.read(tenant, name).map(Binding::targets).orElse(Set.of());
    return stored.isEmpty() ? targetsOf(savedUses(tenant), name, values) : stored;
  }

  private static Set<String> targetsOf(
      List<SecretUse> uses, String name, UnaryOperator<String> values) {
    return uses.stream()
        .filter(use -> use.names().contains(name))
        .flatMap(use -> target(use, values).stream())
        .collect(Collectors.toSet());
  }

  /** Empty while a secret in the URL can't be read. */
  private static Optional<String> target(SecretUse use, UnaryOperator<String> values) {
    try {
      return use.target(values);
    } catch (IllegalStateException | IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  private List<SecretUse> savedUses(String tenant) {
    List<SecretUse> uses =
        new ArrayList<>(tenant.equals(Tenants.DEFAULT) ? settingsUses : List.of());
    documents
        .ofKind(tenant, AlertDocuments.RECEIVER)
        .forEach(receiver -> savedUse(tenant, receiver.key()).ifPresent(uses::add));
    return uses;
  }

  private Optional<SecretUse> savedUse(String tenant, DocumentKey key) {
    try {
      return documents
          .newest(tenant, key)
          .filter(newest -> !newest.isDeleted())
          .flatMap(newest -> documents.read(tenant, key, newest.version()))
          .map(Document::json)
          .flatMap(SecretBindings::use);
    } catch (RuntimeException e) {
      // A corrupt receiver sends nothing, and must remain deletable.
      return Optional.empty();
    }
  }

  /** Empty for an invalid receiver, which sends nothing. */
  private static Optional<SecretUse> use(String json) {
    try {
      return Optional.of(SecretUse.of(AlertDocuments.receiver(json)));
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }

  /** Makes a change, unless it would let a receiver send a secret to a new address. */
  @Override
  public ChangeResult change(String tenant, DocumentChange change, UUID requestId)
      throws InterruptedException {
    boolean isReceiver = change.key().kind().equals(AlertDocuments.RECEIVER);
    if (isReceiver || change.key().isSecret()) {
      UnaryOperator<String> values = snapshot(tenant);
      bindSavedUses(tenant, values);
      String json = change.json();
      if (isReceiver && json != null) {
        Optional<SecretUse> use = use(json);
        if (use.isPresent() && !savedUse(tenant, change.key()).equals(use)) {
          checkOwners(tenant, change.key(), use.get());
          bindNewUse(tenant, use.get(), values);
        }
      } else if (json != null) {
        // A secret in a URL is part of the address that gets the receiver's other secrets.
        savedUses(tenant).stream()
            .filter(use -> use.url().contains(SecretUse.reference(change.key().name())))
            .forEach(use -> use.names().forEach(TeamSecrets::check));
      }
    }
    return changes.change(tenant, change, requestId);
  }

  /**
   * Checks whether a receiver could be saved, and writes nothing.
   *
   * @throws io.grpc.StatusRuntimeException INVALID_ARGUMENT if a secret is bound to another address
   */
  void check(String tenant, DocumentKey key, SecretUse use) {
    if (!savedUse(tenant, key).equals(Optional.of(use))) {
      checkOwners(tenant, key, use);
      var _ = unbound(tenant, use, snapshot(tenant));
    }
  }

  /**
   * A secret that is not stored yet has no binding. A team's receiver may therefore keep another
   * owner's secret only at the address with which that owner saved the receiver.
   */
  private void checkOwners(String tenant, DocumentKey key, SecretUse use) {
    Set<String> names = use.names();
    savedUse(tenant, key)
        .filter(saved ->
            saved.url().equals(use.url()) && saved.tokenEndpoint().equals(use.tokenEndpoint()))
        .ifPresent(approved -> names.removeAll(approved.names()));
    names.forEach(TeamSecrets::check);
  }

  private void bindSavedUses(String tenant, UnaryOperator<String> values)
      throws InterruptedException {
    List<SecretUse> uses = savedUses(tenant);
    for (String name : uses.stream().flatMap(use -> use.names().stream()).distinct().toList()) {
      Binding binding = bindings.read(tenant, name).orElse(null);
      if (binding != null && binding.targets().isEmpty()) {
        Set<String> targets = targetsOf(uses, name, values);
        if (!targets.isEmpty()) {
          bindings.write(tenant, binding, targets);
        }
      }
    }
  }

  private void bindNewUse(String tenant, SecretUse use, UnaryOperator<String> values)
      throws InterruptedException {
    List<Binding> unbound = unbound(tenant, use, values);
    Optional<String> target = target(use, values);
    if (target.isPresent()) {
      for (Binding binding : unbound) {
        bindings.write(tenant, binding, Set.of(target.get()));
      }
    }
  }

  /** The secrets that a new use would bind. Rejects a use of one that is bound elsewhere. */
  private List<Binding> unbound(String tenant, SecretUse use, UnaryOperator<String> values) {
    Optional<String> target = target(use, values);
    List<Binding> unbound = new ArrayList<>();
    for (String name : use.names()) {
      Binding binding = bindings.read(tenant, name).orElse(null);
      if (binding == null || use.isWholeUrl(name)) {
        continue;
      }
      Set<String> targets = targets(tenant, name, values);
      if (targets.isEmpty() && !changesDestination(use, name, values)) {
        unbound.add(binding);
      } else if (target.filter(targets::contains).isEmpty()) {
        throw ApiErrors.invalid("json", boundElsewhere(name));
      }
    }
    return unbound;
  }

  /** False while a secret can't be read, so that receivers can be saved before their secrets. */
  private static boolean changesDestination(
      SecretUse use, String name, UnaryOperator<String> values) {
    try {
      return use.changesDestination(name, values);
    } catch (IllegalStateException | IllegalArgumentException e) {
      return false;
    }
  }
}
