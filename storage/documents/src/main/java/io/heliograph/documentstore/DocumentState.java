package io.heliograph.documentstore;

import static java.util.stream.Collectors.toUnmodifiableSet;

import io.heliograph.base.encoding.CorruptBytesException;
import io.heliograph.documentstore.FileCatalogue.Forgotten;
import io.heliograph.documentstore.Rejections.RejectedChange;
import io.heliograph.documentstore.TenantDocuments.Decision;
import io.heliograph.ingestlog.IngestFrame;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.function.Consumer;

/**
 * The documents of all tenants as of a log position, and the changes that are not yet in a file.
 * Modified on the consumer thread; any thread may read it.
 */
final class DocumentState {

  /** The maximum number of tenants with documents, and of tenants with only rejected changes. */
  static final int TENANTS_MAX = 1_000;

  private final ConcurrentMap<String, TenantDocuments> tenants = new ConcurrentHashMap<>();
  private volatile DocumentLogState log = new DocumentLogState();

  private final List<StoredVersion> uncommitted = new ArrayList<>();
  private final List<Forgotten> forgotten = new ArrayList<>();

  /** The deletions whose earlier versions may still have their JSON. */
  private final Set<StoredVersion> deletions = new LinkedHashSet<>();

  private long uncommittedBytes;
  private final DocumentFilter filter;

  DocumentState(DocumentFilter filter) {
    this.filter = filter;
  }

  DocumentFilter filter() {
    return filter;
  }

  /** Loads a file's content. Files must be loaded in commit order. */
  void load(FileCatalogue file, List<StoredVersion> versions) {
    file.forgotten().forEach(purged -> tenant(purged.tenant()).forget(purged.key()));
    versions.forEach(version -> tenant(version.tenant()).add(version));
    versions.stream().filter(version -> version.version().isDeleted()).forEach(deletions::add);
    log = file.log();
    file.rejections()
        .forEach((tenant, rejected) -> rejected.forEach(tenant(tenant).rejections()::add));
  }

  /** A tenant's documents; empty if the tenant has none. */
  Optional<TenantDocuments> of(String tenant) {
    return Optional.ofNullable(tenants.get(tenant)).filter(documents -> !documents.isEmpty());
  }

  /** The tenants that have documents. */
  Set<String> tenants() {
    return tenants.entrySet().stream()
        .filter(tenant -> !tenant.getValue().isEmpty())
        .map(Map.Entry::getKey)
        .collect(toUnmodifiableSet());
  }

  private TenantDocuments tenant(String name) {
    return tenants.computeIfAbsent(name, TenantDocuments::new);
  }

  DocumentLogState log() {
    return log;
  }

  /** Applies the change in a frame, or rejects it. */
  ChangeResult apply(IngestFrame frame) {
    DocumentChange change;
    try {
      change = DocumentChange.of(frame);
    } catch (CorruptBytesException e) {
      return new ChangeResult.Malformed(String.valueOf(e.getMessage()));
    }
    TenantDocuments documents = tenant(frame.tenant());
    ChangeResult result = apply(change, frame, documents);
    // A tenant without documents is kept only so that retries of its rejected changes fail again.
    if (documents.isEmpty()
        && (documents.rejections().all().isEmpty()
            || tenants.size() - tenants().size() > TENANTS_MAX)) {
      tenants.remove(frame.tenant());
    }
    return result;
  }

  private ChangeResult apply(DocumentChange change, IngestFrame frame, TenantDocuments documents) {
    if (documents.isEmpty() && tenants().size() >= TENANTS_MAX) {
      return new ChangeResult.Full("tenants with documents", TENANTS_MAX);
    }
    return switch (documents.decide(change, frame.receivedUnixNanos(), frame.requestId())) {
      case Decision.Settled(ChangeResult settled) -> settled;
      case Decision.Accepted(StoredVersion accepted) -> {
        StoredVersion newVersion = accepted.filtered(filter);
        add(documents, newVersion);
        yield new ChangeResult.Done(newVersion.version());
      }
    };
  }

  private void add(TenantDocuments documents, StoredVersion newVersion) {
    uncommitted.add(newVersion);
    if (newVersion.version().isDeleted()) {
      deletions.add(newVersion);
    }
    uncommittedBytes += newVersion.json().length();
    documents
        .add(newVersion)
        .ifPresent(purged -> {
          documents.forget(purged);
          forgotten.add(new Forgotten(newVersion.tenant(), purged));
        });
  }

  /**
   * Filters all versions of a tenant's documents. The next commit purges each changed document and
   * adds its versions again.
   *
   * @param beforeChange called for each such document
   */
  void rewrite(String tenant, DocumentFilter edit, Consumer<DocumentKey> beforeChange) {
    TenantDocuments documents = tenants.get(tenant);
    if (documents == null) {
      return;
    }
    for (DocumentKey key :
        documents.newest().map(it -> it.version().key()).filter(edit::appliesTo).toList()) {
      List<StoredVersion> before = documents.history(key);
      List<StoredVersion> after = before.stream().map(version -> version.filtered(edit)).toList();
      if (!after.equals(before)) {
        beforeChange.accept(key);
        replace(tenant, key, after);
      }
    }
  }

  private void replace(String tenant, DocumentKey key, List<StoredVersion> versions) {
    List<StoredVersion> copies = versions.stream().map(StoredVersion::copy).toList();
    tenant(tenant).replace(key, copies);
    forgotten.add(new Forgotten(tenant, key));
    uncommitted.addAll(copies);
    uncommittedBytes += copies.stream().mapToLong(version -> version.json().length()).sum();
  }

  /** Replaces the JSON of the versions that are {@linkplain DeletedHistory erased} by now. */
  void eraseDeleted() {
    long now = logUnixNanos();
    for (Iterator<StoredVersion> each = deletions.iterator(); each.hasNext(); ) {
      StoredVersion deletion = each.next();
      if (DeletedHistory.erases(deletion.version(), now)) {
        DocumentKey key = deletion.version().key();
        List<StoredVersion> before = tenant(deletion.tenant()).history(key);
        List<StoredVersion> after = new ArrayList<>(before);
        after.subList(0, DeletedHistory.erasedCount(before, now)).replaceAll(StoredVersion::erased);
        if (!after.equals(before)) {
          replace(deletion.tenant(), key, after);
        }
        each.remove();
      }
    }
  }

  /** The receive time of the last frame; 0 if there was none. */
  long logUnixNanos() {
    return log.followed().unixNanos(0);
  }

  boolean hasUncommitted() {
    return !uncommitted.isEmpty();
  }

  /** Compressed JSON that is held in memory until the next commit. */
  long uncommittedBytes() {
    return uncommittedBytes;
  }

  /** The content of the next commit. */
  DocumentFiles.Commit toCommit() {
    Map<String, List<RejectedChange>> rejections = new TreeMap<>();
    tenants.forEach((name, documents) -> {
      List<RejectedChange> rejected = documents.rejections().all();
      if (!rejected.isEmpty()) {
        rejections.put(name, rejected);
      }
    });
    return new DocumentFiles.Commit(
        log, rejections, List.copyOf(forgotten), List.copyOf(uncommitted));
  }

  /** Clears the uncommitted changes after a commit. */
  void committed() {
    uncommitted.clear();
    forgotten.clear();
    uncommittedBytes = 0;
  }
}
