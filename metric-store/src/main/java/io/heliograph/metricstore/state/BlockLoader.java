package io.heliograph.metricstore.state;

import static java.util.stream.Collectors.toSet;

import io.heliograph.base.file.CorruptFileException;
import io.heliograph.metricstore.block.BlockIndex;
import io.heliograph.metricstore.block.BlockKind;
import io.heliograph.metricstore.block.BlockReader;
import io.heliograph.metricstore.deletion.DeletedPoints;
import io.heliograph.metricstore.deletion.PointDeletion;
import io.heliograph.metricstore.head.Generation;
import io.heliograph.metricstore.manifest.BlockEntry;
import io.heliograph.metricstore.manifest.FrameRange;
import io.heliograph.metricstore.manifest.Manifest;
import io.heliograph.metricstore.paged.PageCache;
import io.heliograph.storage.TenantDirectory;
import io.heliograph.storage.remote.RemoteObjects;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens the blocks listed in a manifest and builds the tenants from them. Open generations resume,
 * and corrupt blocks are quarantined. Confined to one thread.
 */
final class BlockLoader {

  private static final Logger LOG = LoggerFactory.getLogger(BlockLoader.class);

  private final Path directory;
  private final Manifest manifest;
  private final RemoteObjects objects;
  private final PageCache cache;
  private final Map<String, Tenant> tenants = new HashMap<>();

  /** Collected and added in one update, because a tenant may have thousands. */
  private final Map<Tenant, List<OpenBlock>> sealed = new HashMap<>();

  private BlockLoader(Path directory, Manifest manifest, RemoteObjects objects, PageCache cache) {
    this.objects = objects;
    this.cache = cache;
    this.directory = directory;
    this.manifest = manifest;
  }

  /**
   * Loads the tenants by name. Leaves no files open on failure.
   *
   * @param withheld the blocks that are missing or replaced
   * @throws io.heliograph.base.file.UnknownVersionException if a block's format version is not
   *     supported
   */
  static Map<String, Tenant> load(
      Path directory,
      Manifest manifest,
      RemoteObjects objects,
      PageCache cache,
      Set<Path> withheld) {
    BlockLoader loader = new BlockLoader(directory, manifest, objects, cache);
    try {
      loader.load(withheld);
      loader.sealed.forEach(
          (tenant, blocks) -> tenant.update(view -> view.withReplaced(List.of(), blocks)));
      return loader.tenants;
    } catch (RuntimeException e) {
      release(loader.tenants.values());
      loader.sealed.values().forEach(blocks -> blocks.forEach(block -> block.reader().release()));
      throw e;
    }
  }

  /** Releases the blocks of tenants. */
  static void release(Iterable<Tenant> tenants) {
    tenants.forEach(tenant -> tenant.view().blocks().forEach(block -> block.reader().release()));
  }

  private void load(Set<Path> withheld) {
    manifest.log().tenants().keySet().forEach(this::tenant);
    for (PointDeletion deletion : manifest.deletions()) {
      tenant(deletion.tenant()).update(view -> view.withDeletion(deletion));
    }
    List<BlockEntry> inOrder =
        manifest.blocks().stream()
            .map(this::reopenIfUncommitted)
            .sorted(Comparator.comparingLong(BlockEntry::sequence))
            .toList();
    Set<Long> incomplete =
        inOrder.stream()
            .filter(entry -> entry.kind() == BlockKind.INCREMENT && isAmong(withheld, entry))
            .filter(entry -> !entry.isCorrupt() || isNeeded(entry))
            .map(BlockEntry::generation)
            .collect(toSet());
    for (BlockEntry entry : inOrder) {
      Tenant tenant = tenant(entry.tenant());
      if (entry.kind() == BlockKind.SEALED
          ? isAmong(withheld, entry)
          : incomplete.contains(entry.generation())) {
        withhold(tenant, entry);
        continue;
      }
      Optional<BlockReader> reader =
          entry.isCorrupt()
              ? Optional.empty()
              : open(() -> OpenBlock.open(directory, entry, objects, cache));
      if (reader.isEmpty()) {
        tenant.update(view -> view.withCorrupt(entry.corrupt()));
        restoreDefinitions(tenant, entry);
      } else if (entry.kind() == BlockKind.SEALED) {
        OpenBlock block = new OpenBlock(entry, reader.get());
        sealed.computeIfAbsent(tenant, absent -> new ArrayList<>()).add(block);
      } else {
        restore(tenant, new OpenBlock(entry, reader.get()));
      }
    }
  }

  private boolean isAmong(Set<Path> paths, BlockEntry entry) {
    return !paths.isEmpty() && paths.contains(BlockFiles.pathOf(directory, entry));
  }

  /**
   * Keeps a block in the manifest without serving it, so that it can return.
   *
   * <p>The increments of a generation define each other's series. Without one of them, new series
   * would take its numbers, and sealing would drop the others' points of its series. So the whole
   * generation ends, and waits for the missing increment.
   */
  private void withhold(Tenant tenant, BlockEntry entry) {
    FrameRange frames = entry.frames();
    BlockEntry ended = frames.isOpen() ? entry.of(frames.endingAt(committedEnd(frames))) : entry;
    tenant.update(view -> view.withCorrupt(ended.unflagged()));
  }

  private long committedEnd(FrameRange frames) {
    return manifest.log().positions().getOrDefault(frames.partition(), 0L);
  }

  /** Reopens a range that ends after the committed position: its last frames will be replayed. */
  private BlockEntry reopenIfUncommitted(BlockEntry entry) {
    FrameRange frames = entry.frames();
    return frames.to() > committedEnd(frames) ? entry.of(frames.endingAt(Long.MAX_VALUE)) : entry;
  }

  private Tenant tenant(String name) {
    return tenants.computeIfAbsent(
        name, absent -> new Tenant(name, TenantDirectory.of(directory, name)));
  }

  private static Optional<BlockReader> open(Supplier<BlockReader> opening) {
    try {
      return Optional.of(opening.get());
    } catch (CorruptFileException e) {
      LOG.warn("corrupt block quarantined: {}", e.path(), e);
      return Optional.empty();
    }
  }

  /** Restores an increment into its generation. */
  private static void restore(Tenant tenant, OpenBlock increment) {
    Generation generation = generation(tenant, increment.entry());
    tenant.update(view -> view.edit(generation, old -> old.with(increment)));
    try {
      increment.reader().forEachDefinitions(generation::restore);
      restoreTimes(tenant, generation, increment);
    } catch (CorruptFileException e) {
      LOG.warn("corrupt block quarantined: {}", increment.reader().path(), e);
      tenant.update(view -> view.withCorrupt(increment));
      increment.reader().release();
    }
  }

  private static void restoreTimes(Tenant tenant, Generation generation, OpenBlock increment) {
    BlockIndex index = increment.reader().uncachedIndex();
    DeletedPoints deleted = new DeletedPoints(tenant.view().deletionsOf(increment), generation);
    for (int row = 0; row < index.seriesCount(); row++) {
      int series = index.number(row);
      if (generation.isDefined(series)
          && !deleted.hasAll(series, index.firstTime(row), index.lastTime(row))) {
        generation.restoreTimes(series, index.firstTime(row), index.lastTime(row));
      }
    }
  }

  /**
   * Salvages the definitions of a quarantined increment. Its generation needs them, and they may be
   * intact even if the points are corrupt.
   */
  private void restoreDefinitions(Tenant tenant, BlockEntry corrupt) {
    if (corrupt.kind() != BlockKind.INCREMENT || !isNeeded(corrupt)) {
      return;
    }
    open(() -> OpenBlock.openAny(directory, corrupt, objects, cache))
        .ifPresent(reader -> {
          try {
            reader.forEachDefinitions(generation(tenant, corrupt)::restore);
          } catch (CorruptFileException e) {
            LOG.warn("cannot recover series definitions from corrupt block {}", reader.path(), e);
          } finally {
            reader.release();
          }
        });
  }

  /** Whether the increment's generation is still open or has another intact increment. */
  private boolean isNeeded(BlockEntry corrupt) {
    return corrupt.frames().isOpen()
        || manifest.blocks().stream()
            .anyMatch(entry ->
                entry.tenant().equals(corrupt.tenant())
                    && entry.kind() == BlockKind.INCREMENT
                    && entry.generation() == corrupt.generation()
                    && !entry.isCorrupt());
  }

  private static Generation generation(Tenant tenant, BlockEntry increment) {
    return tenant.view().generations().stream()
        .map(GenerationView::generation)
        .filter(known -> known.number() == increment.generation())
        .findAny()
        .orElseGet(() -> {
          Generation generation = new Generation(increment.generation());
          tenant.begin(generation, increment.frames());
          return generation;
        });
  }
}
