package io.heliograph.storage.engine.directory;

import static java.util.Objects.requireNonNull;

import io.heliograph.base.file.CorruptFileException;
import io.heliograph.base.file.DurableFiles;
import io.heliograph.base.file.FileLinks;
import io.heliograph.base.file.StorageUnavailableException;
import io.heliograph.base.inventory.Entry;
import io.heliograph.base.inventory.Inventory;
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
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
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
      closeLiveBefore(partition.manifest().id());
      sealed.add(partition);
      reach(partition.manifest().state().endOffset());
    }

    private void add(LivePartition partition) {
      closeLiveBefore(partition.id());
      reach(partition.state().endOffset());
      if (partition.state().isClosed()) {
        closed.add(partition);
      } else {
        live = partition;
      }
    }

    /**
     * A live partition has a successor only if it was missing for a while, and was put back. After
     * a crash, the inventory may not have known its last commit. The successor then has those
     * frames too.
     */
    private void closeLiveBefore(PartitionId successor) {
      if (live != null) {
        long end = Math.min(live.state().endOffset(), successor.startOffset());
        live.remove(
            live.reader().pages().stream()
                .filter(page -> page.summary().minLogOffset() >= end)
                .toList());
        live.commit(end, live.state().frames(), true);
        closed.add(live);
        live = null;
      }
    }

    private void reach(long offset) {
      endOffset = Math.max(endOffset, offset);
    }
  }

  private final SortedMap<StripeKey, FoundStripe> stripes = new TreeMap<>();
  private final List<QuarantinedPartition> corrupt = new ArrayList<>();
  private final RemotePartitions remote;
  private final Inventory inventory;
  private final Set<Path> withheld;
  private Optional<StoreManifest> manifest = Optional.empty();

  private StoreDirectory(RemotePartitions remote, Inventory inventory, Set<Path> withheld) {
    this.inventory = inventory;
    this.withheld = new HashSet<>(withheld);
    this.remote = remote;
  }

  /**
   * Opens everything in {@code directory}, creating it if necessary.
   *
   * @param withheld the result of {@link Inventory#beforeOpening}
   * @throws io.heliograph.base.file.UnknownVersionException if another version of the program wrote
   *     a file; nothing is changed in that case
   */
  public static StoreDirectory open(
      Path directory, RemotePartitions remote, Inventory inventory, Set<Path> withheld) {
    StoreDirectory found = new StoreDirectory(remote, inventory, withheld);
    try {
      DurableFiles.createDirectories(directory);
      // The manifest may not have been fsynced. Make it durable before relying on it.
      DurableFiles.forceDirectory(directory);
      boolean isManifestIntact = found.openManifest(directory);
      List<Path> tenants = TenantDirectory.all(directory);
      for (Path tenant : tenants) {
        found.inspect(tenant);
      }
      if (!isManifestIntact) {
        StoreManifest.quarantine(directory);
      }
      for (Path tenant : tenants) {
        found.openTenant(tenant);
      }
      found.withheld.forEach(path -> inventory.entry(path).ifPresent(found::skipFramesOf));
      found.manifest.ifPresent(read -> inventory.expectManifest(read.entry(directory), () -> {}));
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
      for (Path child : FileLinks.children(directory)) {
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
      for (Path child : FileLinks.children(directory)) {
        Optional<PartitionId> id = PartitionId.ofDirectoryName(child.getFileName().toString());
        if (withheld.contains(child)) {
          continue;
        }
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

  private void openPartition(StripeKey key, Path directory, PartitionId id) throws IOException {
    switch (OpenedPartition.open(directory, id, remote)) {
      case OpenedPartition.Sealed sealed -> stripe(key).add(sealed.partition());
      case OpenedPartition.Live live -> stripe(key).add(live.partition());
      case OpenedPartition.Uncommitted uncommitted -> {}
      case OpenedPartition.Corrupt found -> setAside(key, found);
    }
  }

  /** A partition that the inventory lists stays in place, so that its files can be put back. */
  private void setAside(StripeKey key, OpenedPartition.Corrupt partition) throws IOException {
    if (inventory.withholdCorrupt(partition.directory(), partition.reason())) {
      withheld.add(partition.directory());
      return;
    }
    Path quarantined = partition.quarantine();
    LOG.error(
        "corrupt partition quarantined: directory={} reason={}", quarantined, partition.reason());
    corrupt.add(new QuarantinedPartition(key.tenant(), quarantined, partition.reason()));
  }

  private FoundStripe stripe(StripeKey key) {
    return stripes.computeIfAbsent(key, absent -> new FoundStripe());
  }

  public Map<StripeKey, FoundStripe> stripes() {
    return stripes;
  }

  /**
   * Keeps a stripe from applying the frames of a withheld partition again. Otherwise its rows would
   * count twice when it returns.
   */
  private void skipFramesOf(Entry partition) {
    Path directory = requireNonNull(partition.path().getParent());
    Optional<PartitionId> id =
        PartitionId.ofDirectoryName(partition.path().getFileName().toString());
    if (id.isPresent()) {
      Lane lane = Lane.named(directory).orElse(Lane.ONLY);
      stripe(new StripeKey(partition.content().tenant(), id.get().logPartition(), lane))
          .reach(partition.endOffset());
    }
  }

  /** The partitions that are missing, incomplete or outdated, and were not opened. */
  public Set<Path> withheld() {
    return withheld;
  }

  /** The manifest, which holds the store's committed log position. */
  public StoreManifest manifest() {
    return manifest.orElseGet(() -> new StoreManifest(LogEnds.NONE, lanesOfStripes(), new byte[0]));
  }

  public List<QuarantinedPartition> corrupt() {
    return List.copyOf(corrupt);
  }
}
