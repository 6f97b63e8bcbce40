package io.heliograph.archive;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import com.google.common.hash.HashFunction;
import com.google.common.hash.Hashing;
import io.heliograph.archive.layout.ArchiveKeys;
import io.heliograph.archive.layout.UnitCommit;
import io.heliograph.archive.layout.UnitObject;
import io.heliograph.base.file.CorruptFileException;
import io.heliograph.storage.remote.PackedUnit;
import io.heliograph.storage.remote.RemoteObject;
import java.io.IOException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Uploads the sealed units that no server has uploaded. Confined to the archive's thread, except
 * for {@link #isHeldBack}.
 */
final class UnitUploads {

  private static final Logger LOG = LoggerFactory.getLogger(UnitUploads.class);

  private final ArchiveContext context;
  private final UnitCatalog catalog;

  /** Since when each unit has been waiting, by the key of its commit. */
  private final Map<String, Long> waitingSinceNanos = new HashMap<>();

  /** Units that failed their checksums on the local disk. */
  private final Set<String> corrupt = ConcurrentHashMap.newKeySet();

  UnitUploads(ArchiveContext context, UnitCatalog catalog) {
    this.context = context;
    this.catalog = catalog;
  }

  /**
   * Whether a unit is incomplete or corrupt. Uploading it would spread the loss to other servers.
   */
  boolean isHeldBack(LocalUnit local) {
    return local.hasGap(context) || corrupt.contains(local.commitKey());
  }

  /**
   * Uploads the units that are due, and stops early when other periodic work is due.
   *
   * @return whether all due units were processed
   */
  boolean upload() throws IOException {
    long startNanos = context.nowNanos();
    for (LocalUnit local : due()) {
      if (context.hasPassed(context.config().maintenanceInterval(), startNanos)) {
        return false;
      }
      upload(local);
    }
    return true;
  }

  private List<LocalUnit> due() {
    Map<String, LocalUnit> waiting = new HashMap<>();
    for (LocalUnit local : LocalUnit.all(context)) {
      if (catalog.object(local).isEmpty() && !isHeldBack(local)) {
        waiting.put(local.commitKey(), local);
        waitingSinceNanos.putIfAbsent(local.commitKey(), context.nowNanos());
      }
    }
    waitingSinceNanos.keySet().retainAll(waiting.keySet());
    if (context.server().holdsLease()) {
      return waiting.values().stream()
          .sorted(Comparator.comparingLong(local -> local.unit().lastUnixNanos()))
          .toList();
    }
    // Each server uses its own order, so servers that share a backlog rarely upload the same unit.
    HashFunction order = Hashing.murmur3_32_fixed(context.writer().hashCode());
    return waiting.values().stream()
        .filter(local ->
            context.hasPassed(
                context.config().timeout(),
                requireNonNull(waitingSinceNanos.get(local.commitKey()))))
        .sorted(
            Comparator.comparingInt(local -> order.hashString(local.commitKey(), UTF_8).asInt()))
        .toList();
  }

  private void upload(LocalUnit local) throws IOException {
    long latest = catalog.latest(local).map(ArchiveKeys.Unit::items).orElse(Long.MAX_VALUE);
    if (latest == local.unit().items()) {
      catalog.adopt(local);
    } else if (latest > local.unit().items()) {
      write(local);
    }
    // Otherwise this server has a deletion pending, and must not upload the deleted rows again.
  }

  private void write(LocalUnit local) throws IOException {
    Optional<PackedUnit> found;
    try {
      found = local.store().units().pack(local.unit(), context.scratch());
    } catch (CorruptFileException e) {
      corrupt.add(local.commitKey());
      LOG.atError().addKeyValue("why", e.getMessage()).log("skipping upload of corrupt data");
      return;
    }
    if (found.isEmpty()) {
      return;
    }
    try (PackedUnit packed = found.get()) {
      String key = ArchiveKeys.data(local.commitKey(), UUID.randomUUID());
      RemoteObject object = UnitObject.write(context.store(), key, packed);
      byte[] ownCommit = new UnitCommit(context.writer(), local.unit().items(), object).encode();
      byte[] winningCommit = context.commit(key, context.nowNanos(), ownCommit);
      catalog.add(local, UnitCommit.decode(local.commitKey(), winningCommit).object());
    }
  }
}
