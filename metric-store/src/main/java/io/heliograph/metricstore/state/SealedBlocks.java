package io.heliograph.metricstore.state;

import io.heliograph.base.file.CorruptFileException;
import io.heliograph.metricstore.block.BlockReader;
import io.heliograph.metricstore.block.BlockStub;
import io.heliograph.metricstore.block.BlockSummary;
import io.heliograph.metricstore.compaction.Windows;
import io.heliograph.storage.remote.PackedUnit;
import io.heliograph.storage.remote.RemoteObject;
import io.heliograph.storage.remote.SealedStore;
import io.heliograph.storage.remote.SealedUnit;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Offers the sealed blocks of a store to an object store, and evicts them. Thread-safe. */
public final class SealedBlocks implements SealedStore {

  /** How long an eviction waits for compaction, which may itself be waiting for the network. */
  private static final long TIMEOUT_SECONDS = 5;

  private final BlockCatalog catalog;
  private final Consumer<CorruptFileException> corruption;

  /**
   * @param corruption notified of corrupt blocks
   */
  public SealedBlocks(BlockCatalog catalog, Consumer<CorruptFileException> corruption) {
    this.catalog = catalog;
    this.corruption = corruption;
  }

  @Override
  public List<SealedUnit> sealed() {
    long window = Windows.of(catalog.log().unixNanos());
    return catalog.tenants().stream()
        .flatMap(tenant -> BlockUnits.of(tenant, window).stream())
        .toList();
  }

  @Override
  public Optional<PackedUnit> pack(SealedUnit unit, Path scratch) throws IOException {
    Optional<OpenBlock> found = find(unit).filter(block -> !block.isEvicted());
    if (found.isEmpty() || !found.get().reader().retain()) {
      return Optional.empty();
    }
    BlockReader block = found.get().reader();
    PackedBlock packed = new PackedBlock(block, scratch.resolve("summary"));
    try {
      verify(block);
      Files.write(packed.summary(), BlockStub.summaryOf(block));
      return Optional.of(packed);
    } catch (IOException | RuntimeException e) {
      packed.close();
      throw e;
    }
  }

  private void verify(BlockReader block) {
    try {
      block.verify();
    } catch (CorruptFileException e) {
      corruption.accept(e);
      throw e;
    }
  }

  /**
   * {@inheritDoc}
   *
   * @throws CorruptFileException if the summary is corrupt, or does not describe a copy of the unit
   */
  @Override
  public boolean evict(SealedUnit unit, RemoteObject object, Path summary)
      throws IOException, InterruptedException {
    BlockStub stub;
    try (InputStream in = Files.newInputStream(summary)) {
      stub = BlockStub.of(summary, object, in);
    }
    if (!catalog.mergeLock().tryLock(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
      return false;
    }
    try {
      Optional<OpenBlock> block = find(unit);
      block.ifPresent(held -> requireCopy(summary, stub.summary(), held));
      return block.isPresent() && catalog.evict(block.get(), stub);
    } finally {
      catalog.mergeLock().unlock();
    }
  }

  private static void requireCopy(Path summary, BlockSummary copy, OpenBlock block) {
    long points = block.reader().summary().pointCount();
    if (copy.pointCount() > points || (copy.pointCount() < points && !block.isEvicted())) {
      throw new CorruptFileException(
          summary,
          0,
          "wrong number of points: " + copy.pointCount() + " (expected: " + points + ")");
    }
    if (!OpenBlock.isCopy(copy, block.entry())) {
      throw new CorruptFileException(
          summary, 0, "time range differs from that of " + block.reader().path());
    }
  }

  /** Finds the unit's block if it is unchanged. A rewritten block has another file. */
  private Optional<OpenBlock> find(SealedUnit unit) {
    return catalog.tenant(unit.tenant()).stream()
        .flatMap(tenant -> tenant.view().sealed().stream())
        .filter(block -> block.reader().path().equals(unit.path()))
        .filter(block -> block.reader().remote().equals(unit.remote()))
        .findAny();
  }
}
