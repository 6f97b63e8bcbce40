package io.heliograph.storage.engine.directory;

import io.heliograph.base.file.CorruptFileException;
import io.heliograph.base.file.DurableFiles;
import io.heliograph.base.file.StorageUnavailableException;
import io.heliograph.base.log.LaneRule;
import io.heliograph.base.log.LogEnds;
import io.heliograph.storage.TenantDirectory;
import io.heliograph.storage.engine.lane.Lane;
import io.heliograph.storage.engine.lane.LaneRouting;
import io.heliograph.storage.engine.stripe.StripeFloor;
import io.heliograph.storage.engine.stripe.StripeKey;
import io.heliograph.storage.partition.LivePartition;
import io.heliograph.storage.partition.OpenedPartition;
import io.heliograph.storage.partition.PartitionDirectories;
import io.heliograph.storage.partition.PartitionVersions;
import io.heliograph.storage.partition.RemotePartitions;
import io.heliograph.storage.partition.SealedPartition;
import io.heliograph.storage.partition.format.PartitionId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The partitions in a store's directory at startup: {@code <tenant>/<partition>}, or {@code
 * <tenant>/<lane>/<partition>}. Confined to the thread that opens the store.
 */
public final class StoreDirectory {

  private static final Logger LOG = LoggerFactory.getLogger(StoreDirectory.class);

  /** The partitions of one stripe, oldest first. */
  public static final class FoundStripe {

    private final List<SealedPartition> sealed = new ArrayList<>();
    private final List<LivePartition> closed = new ArrayList<>();
    private @Nullable LivePartition live;
    private long endOffset;

    public List<SealedPartition> sealed() {
      return sealed;
    }

    /** Partitions whose sealing was interrupted. */
    public List<LivePartition> closed() {
      return closed;
    }

    public @Nullable LivePartition live() {
      return live;
    }

    /** The exclusive end offset of the frames that the stripe has applied. */
    public long endOffset() {
      return endOffset;
    }

    private void add(SealedPartition partition) {
      sealed.add(partition);
      reach(partition.manifest().state().endOffset());
    }

    private void add(LivePartition partition) {
      reach(partition.state().endOffset());
      if (partition.state().isClosed()) {
        closed.add(partition);
      } else if (live == null) {
        live = partition;
      } else {
        throw new IllegalStateException(
            "two live partitions: %s and %s".formatted(live.directory(), partition.directory()));
      }
    }

    private void reach(long offset) {
      endOffset = Math.max(endOffset, offset);
    }
  }

  private final SortedMap<StripeKey, FoundStripe> stripes = new TreeMap<>();
  private final List<QuarantinedPartition> corrupt = new ArrayList<>();
  private final RemotePartitions remote;
  private Optional<StoreManifest> manifest = Optional.empty();

  private StoreDirectory(RemotePartitions remote) {
    this.remote = remote;
  }

  /**
   * Opens everything in {@code directory}, creating it if necessary.
   *
   * @throws io.heliograph.base.file.UnknownVersionException if another version of the program wrote
   *     a file; nothing is changed in that case
   */
  public static StoreDirectory open(Path directory, RemotePartitions remote) {
    StoreDirectory found = new StoreDirectory(remote);
    try {
      DurableFiles.createDirectories(directory);
      // The manifest may not have been fsynced. Make it durable before relying on it.
      DurableFiles.forceDirectory(directory);
      boolean isManifestIntact = found.openManifest(directory);
      List<Path> tenants =
          PartitionDirectories.children(directory).stream().filter(Files::isDirectory).toList();
      for (Path tenant : tenants) {
        found.inspect(tenant);
      }
      if (!isManifestIntact) {
        StoreManifest.quarantine(directory);
      }
      for (Path tenant : tenants) {
        found.openTenant(tenant);
      }
    } catch (IOException e) {
      throw new StorageUnavailableException("cannot open store directory: " + directory, e);
    }
    return found;
  }

  private boolean openManifest(Path directory) throws IOException {
    try {
      manifest = StoreManifest.read(directory);
      return true;
    } catch (CorruptFileException e) {
      LOG.error("corrupt store manifest quarantined", e);
      return false;
    }
  }

  /**
   * Restores the routing without a manifest. A tenant has the lane count of its stripe with the
   * highest offset. Its stripes with another count ended before the first frame that uses this one.
   */
  private LaneRouting lanesOfStripes() {
    int count = lastLaneCount(stripes);
    LaneRouting routing = new LaneRouting(LaneRule.all(count), 0);
    for (String tenant : stripes.keySet().stream().map(StripeKey::tenant).distinct().toList()) {
      Map<StripeKey, FoundStripe> own =
          stripes.subMap(StripeKey.first(tenant), StripeKey.afterLast(tenant));
      int lanes = lastLaneCount(own);
      long since =
          own.entrySet().stream()
              .filter(stripe -> stripe.getKey().lane().count() != lanes)
              .mapToLong(stripe -> stripe.getValue().endOffset())
              .max()
              .orElse(0);
      if (lanes != count || since > 0) {
        routing.change(tenant, lanes, since);
      }
    }
    return routing;
  }

  private static int lastLaneCount(Map<StripeKey, FoundStripe> stripes) {
    return stripes.entrySet().stream()
        .max(Comparator.comparingLong(stripe -> stripe.getValue().endOffset()))
        .map(stripe -> stripe.getKey().lane().count())
        .orElse(1);
  }

  /** Reads floors and checks the format versions of partitions. Changes nothing. */
  private void inspect(Path tenantDirectory) throws IOException {
    String tenant = TenantDirectory.tenant(tenantDirectory);
    for (Lane lane : Lane.in(tenantDirectory)) {
      Path directory = lane.directory(tenantDirectory);
      for (Path child : PartitionDirectories.children(directory)) {
        String name = child.getFileName().toString();
        PartitionId.ofDirectoryName(name).ifPresent(id -> PartitionVersions.check(child, id));
        int floor = StripeFloor.logPartition(name);
        if (floor >= 0) {
          openFloor(new StripeKey(tenant, floor, lane), directory);
        }
      }
    }
  }

  private void openTenant(Path tenantDirectory) throws IOException {
    String tenant = TenantDirectory.tenant(tenantDirectory);
    for (Lane lane : Lane.in(tenantDirectory)) {
      Path directory = lane.directory(tenantDirectory);
      PartitionDirectories.recover(directory);
      for (Path child : PartitionDirectories.children(directory)) {
        Optional<PartitionId> id = PartitionId.ofDirectoryName(child.getFileName().toString());
        if (id.isPresent()) {
          openPartition(new StripeKey(tenant, id.get().logPartition(), lane), child, id.get());
        } else if (PartitionDirectories.isQuarantined(child)) {
          corrupt.add(new QuarantinedPartition(tenant, child, "quarantined at an earlier startup"));
        }
      }
    }
  }

  /* Without its floor, a stripe may replay rows that retention had dropped, and drop them again. */
  private void openFloor(StripeKey key, Path directory) throws IOException {
    try {
      stripe(key).reach(StripeFloor.read(directory, key.logPartition()));
    } catch (CorruptFileException e) {
      LOG.error("ignoring corrupt retention floor file", e);
    }
  }

  private void openPartition(StripeKey key, Path directory, PartitionId id) {
    switch (OpenedPartition.open(directory, id, remote)) {
      case OpenedPartition.Sealed sealed -> stripe(key).add(sealed.partition());
      case OpenedPartition.Live live -> stripe(key).add(live.partition());
      case OpenedPartition.Uncommitted uncommitted -> {}
      case OpenedPartition.Corrupt quarantined -> {
        LOG.error(
            "corrupt partition quarantined: directory={} reason={}",
            quarantined.directory(),
            quarantined.reason());
        corrupt.add(
            new QuarantinedPartition(key.tenant(), quarantined.directory(), quarantined.reason()));
      }
    }
  }

  private FoundStripe stripe(StripeKey key) {
    return stripes.computeIfAbsent(key, absent -> new FoundStripe());
  }

  public Map<StripeKey, FoundStripe> stripes() {
    return stripes;
  }

  /** The manifest, which holds the store's committed log position. */
  public StoreManifest manifest() {
    return manifest.orElseGet(() -> new StoreManifest(LogEnds.NONE, lanesOfStripes(), new byte[0]));
  }

  public List<QuarantinedPartition> corrupt() {
    return List.copyOf(corrupt);
  }
}
