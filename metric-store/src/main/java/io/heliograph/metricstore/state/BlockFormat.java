package io.heliograph.metricstore.state;

import static java.util.Objects.requireNonNull;

import io.heliograph.base.file.CorruptFileException;
import io.heliograph.base.file.DurableFiles;
import io.heliograph.base.file.FileLinks;
import io.heliograph.base.file.ReadableFile;
import io.heliograph.metricstore.block.BlockStub;
import io.heliograph.metricstore.manifest.BlockEntry;
import io.heliograph.storage.remote.RemoteObject;
import io.heliograph.storage.remote.UnitFormat;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;

/** The stubs of metric blocks, in a store that is not open. Stateless. */
public final class BlockFormat implements UnitFormat {

  public static final BlockFormat INSTANCE = new BlockFormat();

  private BlockFormat() {}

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
    for (Path tenant : FileLinks.children(storeDirectory)) {
      if (Files.isDirectory(tenant)) {
        stubsOfTenant(tenant, visitor);
      }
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
