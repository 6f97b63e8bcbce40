package io.heliograph.server.document;

import io.grpc.Status;
import io.heliograph.base.process.StateMemory;
import io.heliograph.documentstore.DocumentChange;
import io.heliograph.documentstore.DocumentKey;
import io.heliograph.documentstore.DocumentQuota;
import io.heliograph.documentstore.DocumentStatistics;
import io.heliograph.documentstore.DocumentStore;
import io.heliograph.documentstore.DocumentVersion;
import java.util.EnumMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Counts the memory of documents, and rejects the changes for which a tenant has no room.
 * Thread-safe.
 *
 * <p>Quotas limit only the number of documents, and 10,000 rules of 1 MiB fit into no heap. A store
 * must not decide by its heap, because replicas would differ. So changes are rejected before they
 * enter the log.
 *
 * <p>Each quota has its own part of the memory, so incidents leave room for a silence. A deletion
 * always succeeds, and so does a small update, such as the one that closes an incident.
 */
public final class DocumentMemory implements AutoCloseable {
  /** The key, and the entries in the maps of the store and of its readers. */
  private static final long DOCUMENT_BYTES = 500;

  /** A retained version without its JSON, which is in a file. */
  private static final long VERSION_BYTES = 300;

  /** The store retains no more. */
  private static final long VERSIONS_MAX = 50;

  /** The memory of a parsed document, per byte of its JSON. */
  private static final long PARSED_FACTOR = 4;

  /** The kinds that are read for each use, and not kept. */
  private static final Set<String> UNPARSED = Set.of("dashboard", "alert-receipt", "time-note");

  /** An update up to this size is never rejected. */
  private static final int SMALL_BYTES = 4 << 10;

  /**
   * A part's share shrinks when others grow. It can then still add this much, so that its next
   * silence or anomaly does not depend on them.
   */
  private static final long OVERDRAFT_BYTES = 256 << 10;

  private record Key(String tenant, DocumentQuota quota) {}

  /** The documents of one quota. */
  private static final class Part {
    private final StateMemory memory;

    /** The bytes added since it last had room, less those that were freed. */
    private long overdraftBytes;

    Part(StateMemory memory) {
      this.memory = memory;
    }

    synchronized boolean tryAdd(long bytes) {
      if (memory.tryUse(memory.usedBytes() + bytes)) {
        overdraftBytes = 0;
      } else if (overdraftBytes + bytes <= OVERDRAFT_BYTES) {
        overdraftBytes += bytes;
        memory.use(memory.usedBytes() + bytes);
      } else {
        return false;
      }
      return true;
    }

    synchronized void use(long bytes) {
      overdraftBytes = Math.clamp(overdraftBytes + bytes - memory.usedBytes(), 0, overdraftBytes);
      memory.use(bytes);
    }
  }

  private final DocumentStore documents;
  private final StateMemory memory;
  private final Map<Key, Part> parts = new ConcurrentHashMap<>();

  /** By tenant: the statistics at the last count, unless a change was admitted since. */
  private final Map<String, DocumentStatistics> counted = new ConcurrentHashMap<>();

  public DocumentMemory(DocumentStore documents, StateMemory memory) {
    this.documents = documents;
    this.memory = memory;
  }

  private Part part(String tenant, DocumentQuota quota) {
    return parts.computeIfAbsent(
        new Key(tenant, quota), _ -> new Part(memory.ofTenant(tenant).newPart()));
  }

  /** Follows deletions and the changes of other servers. Call it every second. */
  public void count(String tenant) {
    DocumentStatistics statistics = documents.statistics(tenant);
    if (statistics.equals(counted.put(tenant, statistics))) {
      return;
    }
    Map<DocumentQuota, Long> bytes = new EnumMap<>(DocumentQuota.class);
    Stream.concat(documents.allWithDeleted(tenant), documents.notes(tenant))
        .forEach(
            newest -> bytes.merge(DocumentQuota.of(newest.key()), sizeBytes(newest), Long::sum));
    for (DocumentQuota quota : DocumentQuota.values()) {
      part(tenant, quota).use(bytes.getOrDefault(quota, 0L));
    }
  }

  private static long sizeBytes(DocumentVersion newest) {
    long version = VERSION_BYTES + newest.title().length() + newest.folder().length();
    return DOCUMENT_BYTES
        + Math.min(newest.version(), VERSIONS_MAX) * version
        + parsedBytes(newest.key(), newest.sizeBytes());
  }

  private static long parsedBytes(DocumentKey key, int jsonBytes) {
    return UNPARSED.contains(key.kind()) ? 0 : PARSED_FACTOR * jsonBytes;
  }

  /**
   * Reserves the memory for a change.
   *
   * @throws io.grpc.StatusRuntimeException RESOURCE_EXHAUSTED if it does not fit
   */
  void admit(String tenant, DocumentChange change) {
    String json = change.json();
    if (json == null) {
      return;
    }
    DocumentKey key = change.key();
    long bytes = parsedBytes(key, json.length());
    DocumentVersion old =
        documents.newest(tenant, key).filter(one -> !one.isDeleted()).orElse(null);
    long growth =
        old == null
            ? DOCUMENT_BYTES + VERSION_BYTES + bytes
            : bytes - parsedBytes(key, old.sizeBytes());
    if (growth <= 0 || (old != null && json.length() <= SMALL_BYTES)) {
      return;
    }
    counted.remove(tenant);
    if (!part(tenant, DocumentQuota.of(key)).tryAdd(growth)) {
      throw Status.RESOURCE_EXHAUSTED
          .withDescription(
              "cannot save %s: the tenant's documents and alerts have used up its memory; delete documents, aggregate the rules with the most alerts, or give the server more memory"
                  .formatted(key))
          .asRuntimeException();
    }
  }

  /** How many bytes of JSON fit into a tenant's share for incidents now. */
  public long incidentRoomBytes(String tenant) {
    return part(tenant, DocumentQuota.INCIDENTS).memory.roomBytes() / PARSED_FACTOR;
  }

  /** Releases the memory. */
  @Override
  public void close() {
    parts.values().forEach(part -> part.use(0));
  }
}
