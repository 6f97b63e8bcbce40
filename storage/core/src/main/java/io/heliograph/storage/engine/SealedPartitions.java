package io.heliograph.storage.engine;

import static com.google.common.base.Preconditions.checkArgument;

import io.heliograph.storage.engine.deletion.Deletions;
import io.heliograph.storage.engine.stripe.Stripe;
import io.heliograph.storage.engine.thinning.Thinnings;
import io.heliograph.storage.partition.PackedPartition;
import io.heliograph.storage.partition.SealedPartition;
import io.heliograph.storage.partition.Stubs;
import io.heliograph.storage.partition.format.PartitionManifest;
import io.heliograph.storage.remote.PackedUnit;
import io.heliograph.storage.remote.RemoteObject;
import io.heliograph.storage.remote.SealedStore;
import io.heliograph.storage.remote.SealedUnit;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * Exposes a store's sealed partitions as archive units. The log determines partition boundaries and
 * the order of deletions, so a name and a row count identify the same content on every server. A
 * local partition with a pending deletion is not a unit until the deletion has processed it.
 * Thread-safe.
 */
final class SealedPartitions implements SealedStore {

  private record Found(Stripe<?> stripe, SealedPartition partition) {}

  private final Collection<? extends Stripe<?>> stripes;
  private final Deletions deletions;
  private final Evictions evictions;
  private final Thinnings thinnings;

  /**
   * @param stripes a live view of all stripes that any thread may iterate
   */
  SealedPartitions(
      Collection<? extends Stripe<?>> stripes,
      Deletions deletions,
      Evictions evictions,
      Thinnings thinnings) {
    this.stripes = stripes;
    this.deletions = deletions;
    this.evictions = evictions;
    this.thinnings = thinnings;
  }

  @Override
  public List<SealedUnit> sealed() {
    List<SealedUnit> units = new ArrayList<>();
    for (Stripe<?> stripe : stripes) {
      for (SealedPartition partition : stripe.history().partitions()) {
        if (isUnit(partition)) {
          units.add(unit(stripe, partition));
        }
      }
    }
    return units;
  }

  private SealedUnit unit(Stripe<?> stripe, SealedPartition partition) {
    PartitionManifest manifest = partition.manifest();
    return new SealedUnit(
        stripe.tenant(),
        stripe.lane().unitName(manifest),
        manifest.state().rows(),
        manifest.id().startOffset(),
        manifest.state().endOffset(),
        manifest.state().frames().maxUnixNanos(),
        manifest.sizeBytes(),
        partition.reader().directory(),
        !thinnings.isNear(partition),
        manifest.remote());
  }

  /**
   * The order of the checks matters: a deletion replaces a partition, then stops waiting for it.
   */
  private boolean isUnit(SealedPartition partition) {
    return partition.reader().isEvicted() || (!deletions.await(partition) && partition.isCurrent());
  }

  private Optional<Found> find(SealedUnit unit) {
    for (Stripe<?> stripe : stripes) {
      for (SealedPartition partition : stripe.history().partitions()) {
        PartitionManifest manifest = partition.manifest();
        if (manifest.id().startOffset() == unit.startOffset()
            && stripe.tenant().equals(unit.tenant())
            && stripe.lane().unitName(manifest).equals(unit.name())
            && manifest.state().rows() == unit.items()
            && manifest.remote().equals(unit.remote())) {
          return isUnit(partition) ? Optional.of(new Found(stripe, partition)) : Optional.empty();
        }
      }
    }
    return Optional.empty();
  }

  @Override
  public Optional<PackedUnit> pack(SealedUnit unit, Path scratch) throws IOException {
    Found found = find(unit).orElse(null);
    if (found == null || unit.remote().isPresent() || !found.partition().reader().tryRetain()) {
      return Optional.empty();
    }
    try {
      return PackedPartition.of(found.partition(), found.stripe().rows().identifiers(), scratch);
    } finally {
      found.partition().reader().release();
    }
  }

  /**
   * @throws IllegalArgumentException if the summary does not describe a copy of the partition
   */
  @Override
  public boolean evict(SealedUnit unit, RemoteObject object, Path summary)
      throws IOException, InterruptedException {
    Found found = find(unit).orElse(null);
    if (found == null) {
      return false;
    }
    SealedPartition partition = found.partition();
    try (InputStream content = Files.newInputStream(summary);
        Stubs.Staged stub = Stubs.stage(partition.reader().directory(), object, content)) {
      checkCopy(stub.manifest(), partition.manifest());
      return evictions.replace(found.stripe(), partition, stub);
    }
  }

  private static void checkCopy(PartitionManifest copy, PartitionManifest local) {
    checkArgument(
        describe(copy).equals(describe(local)),
        "summary belongs to another partition: %s (expected: %s)",
        describe(copy),
        describe(local));
    long rows = copy.state().rows();
    long localRows = local.state().rows();
    checkArgument(
        local.remote().isPresent() ? rows <= localRows : rows == localRows,
        "summary has the wrong row count: %s (expected: %s)",
        rows,
        localRows);
  }

  private static String describe(PartitionManifest manifest) {
    return "%s of %s from %s to %s"
        .formatted(
            manifest.signal(),
            manifest.tenant(),
            manifest.id().directoryName(),
            manifest.state().endOffset());
  }
}
