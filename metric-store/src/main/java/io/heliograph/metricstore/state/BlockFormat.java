package io.heliograph.metricstore.state;

import static java.util.Objects.requireNonNull;

import io.heliograph.base.file.CorruptFileException;
import io.heliograph.base.file.DurableFiles;
import io.heliograph.base.file.FileLinks;
import io.heliograph.base.file.ReadableFile;
import io.heliograph.base.inventory.Entry;
import io.heliograph.base.inventory.Finding;
import io.heliograph.base.inventory.Inventory;
import io.heliograph.base.inventory.Probe;
import io.heliograph.base.inventory.Revision;
import io.heliograph.metricstore.block.BlockReader;
import io.heliograph.metricstore.block.BlockStub;
import io.heliograph.metricstore.manifest.BlockEntry;
import io.heliograph.metricstore.manifest.Manifest;
import io.heliograph.metricstore.manifest.ManifestFile;
import io.heliograph.storage.TenantDirectory;
import io.heliograph.storage.remote.RemoteObject;
import io.heliograph.storage.remote.UnitFormat;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Operations on the files of a metric store that do not open it. Stateless. */
public final class BlockFormat implements UnitFormat, Probe {

  public static final BlockFormat INSTANCE = new BlockFormat();

  private BlockFormat() {}

  /** A stub may describe another server's copy, whose sequence number means nothing here. */
  @Override
  public Revision revisionOf(Entry entry) throws IOException {
    Path path = entry.path();
    try (ReadableFile file = ReadableFile.openGrowing(path)) {
      if (entry.role() == Entry.Role.MANIFEST) {
        Manifest manifest = new ManifestFile(requireNonNull(path.getParent())).read();
        return BlockInventory.entryOf(path, manifest).revision();
      }
      return BlockStub.read(file).isPresent()
          ? entry.revision()
          : Revision.of(BlockReader.summaryOf(file).sequence());
    }
  }

  /** The blocks that the manifest does not list, and that are not the store's unfinished work. */
  public List<Path> unknownBlocks(Path directory) throws IOException {
    return BlockFiles.unknown(directory, new ManifestFile(directory).read());
  }

  /**
   * Reports the blocks that the manifest does not list. If the manifest itself is missing or
   * corrupt, reports that instead, even if the inventory has never seen it.
   */
  public void inspect(Path directory, Inventory inventory) throws IOException {
    ManifestFile file = new ManifestFile(directory);
    Entry entry =
        inventory
            .entry(file.path())
            .orElseGet(() -> BlockInventory.entryOf(file.path(), Manifest.EMPTY));
    try {
      List<Path> unknown = unknownBlocks(directory);
      if (!unknown.isEmpty() && Files.notExists(file.path())) {
        inventory.report(new Finding(entry, Finding.Defect.MISSING, "missing file " + file.path()));
      } else if (inventory.findings().stream().noneMatch(Finding::isOfManifest)) {
        unknown.forEach(block -> inventory.report(Finding.unknown(block)));
      }
    } catch (CorruptFileException e) {
      inventory.report(new Finding(entry, Finding.Defect.MISSING, String.valueOf(e.getMessage())));
    }
  }

  /**
   * {@inheritDoc}
   *
   * @throws CorruptFileException if the summary is corrupt or does not match the object
   */
  @Override
  public void writeStub(Path path, RemoteObject object, InputStream summary) throws IOException {
    BlockStub stub = BlockStub.of(path, object, summary);
    DurableFiles.createDirectories(requireNonNull(path.toAbsolutePath().getParent(), "parent"));
    stub.write(path);
  }

  /** Skips corrupt stubs, which name no object. {@link BlockVerifier} reports them. */
  @Override
  public void stubs(Path storeDirectory, StubVisitor visitor) throws IOException {
    if (!Files.isDirectory(storeDirectory)) {
      return;
    }
    for (Path tenant : TenantDirectory.all(storeDirectory)) {
      stubsOfTenant(tenant, visitor);
    }
  }

  private static void stubsOfTenant(Path directory, StubVisitor visitor) throws IOException {
    for (Path file : FileLinks.children(directory)) {
      if (BlockEntry.isBlockFile(String.valueOf(file.getFileName()))) {
        stub(file).ifPresent(stub -> visitor.visit(file, stub.object()));
      }
    }
  }

  private static Optional<BlockStub> stub(Path path) throws IOException {
    try (ReadableFile file = ReadableFile.openGrowing(path)) {
      return BlockStub.read(file);
    } catch (NoSuchFileException | CorruptFileException e) {
      return Optional.empty();
    }
  }
}
