package io.heliograph.upgrade.metrics;

import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.Checksum;
import io.heliograph.base.encoding.CorruptBytesException;
import io.heliograph.base.encoding.Decoding;
import io.heliograph.base.file.CorruptFileException;
import io.heliograph.base.file.FileChunks;
import io.heliograph.base.file.FileLinks;
import io.heliograph.base.file.ReadableFile;
import io.heliograph.base.file.StorageUnavailableException;
import io.heliograph.metricstore.block.BlockLayout;
import io.heliograph.metricstore.manifest.BlockEntry;
import io.heliograph.metricstore.manifest.ManifestFile;
import io.heliograph.storage.TenantDirectory;
import io.heliograph.upgrade.Conversion;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.UnaryOperator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Converts the local blocks of the metric store, and then its manifest, which has their sizes.
 * Stubs stay as they are, because {@link UnpagedBlocks} converts their objects at the first read.
 */
final class MetricFiles implements Conversion {

  private static final Logger LOG = LoggerFactory.getLogger(MetricFiles.class);

  private static final UnpagedBlocks BLOCKS = new UnpagedBlocks();

  /** The empty fields that a manifest gets. Its blocks and open steps at most double. */
  private static final int NEW_FIELDS_BYTES = 1 << 10;

  @Override
  public List<Step> find(Path dataDirectory) throws IOException {
    Path store = dataDirectory.resolve("metrics");
    List<Step> steps = new ArrayList<>();
    if (Files.isDirectory(store)) {
      for (Path tenant : TenantDirectory.all(store)) {
        for (Path file : FileLinks.children(tenant)) {
          if (BlockEntry.isBlockFile(file.toString())
              && UnpagedBlocks.versionOf(file) == UnpagedBlocks.VERSION) {
            steps.add(
                new Step(
                    file, UnpagedBlocks.sizeAfter(file), target -> convertBlock(file, target)));
          }
        }
      }
    }
    Path manifest = new ManifestFile(store).path();
    if (isOld(manifest)) {
      steps.add(
          new Step(
              manifest,
              2 * Files.size(manifest) + NEW_FIELDS_BYTES,
              target -> Files.write(target, convertManifest(store, OpenStepFields::convert))));
    }
    // The progress of counting the stored spans of a release without span metrics.
    Path spanHistory = dataDirectory.resolve("span-history");
    if (Files.exists(spanHistory)) {
      steps.add(Step.deleting(spanHistory));
    }
    return steps;
  }

  private static void convertBlock(Path path, Path target) throws IOException {
    try (ReadableFile old = ReadableFile.openGrowing(path);
        OutputStream out = Files.newOutputStream(target)) {
      var _ = FileChunks.read(converted(old), (chunk, length) -> out.write(chunk, 0, length));
    }
  }

  private static ReadableFile converted(ReadableFile old) {
    try {
      return BLOCKS.convert(old);
    } catch (CorruptFileException e) {
      LOG.warn("{}; the metric store will quarantine this block", e.getMessage());
      return UnpagedBlocks.convertCorrupt(old);
    }
  }

  private static boolean isOld(Path manifest) throws IOException {
    if (!Files.isRegularFile(manifest) || Files.size(manifest) < Long.BYTES) {
      return false;
    }
    try (ReadableFile file = ReadableFile.openGrowing(manifest)) {
      ByteInput header = new ByteInput(file.read(0, Long.BYTES));
      int version = header.u32() == ManifestFile.MAGIC ? header.u32() : 0;
      return version >= ManifestFields.OLDEST && version < ManifestFile.VERSION;
    }
  }

  /**
   * @param steps converts the open steps of span metrics
   */
  static byte[] convertManifest(Path store, UnaryOperator<byte[]> steps) throws IOException {
    Path path = new ManifestFile(store).path();
    ByteInput in = new ByteInput(Files.readAllBytes(path), Integer.BYTES);
    return Decoding.at(
        path,
        0,
        () -> {
          int version = in.u32();
          int length = in.u32();
          int checksum = in.u32();
          if (length != in.remaining()
              || checksum != Checksum.of(in.array(), in.position(), length)) {
            throw new CorruptBytesException("checksum mismatch");
          }
          return ManifestFile.withHeader(
              ManifestFields.convert(
                  version, in, (tenant, file) -> sizeOf(store, tenant, file), steps));
        });
  }

  private static OptionalLong sizeOf(Path store, String tenant, long file) {
    Path block = TenantDirectory.of(store, tenant).resolve(BlockEntry.fileName(file));
    try {
      return UnpagedBlocks.versionOf(block) == BlockLayout.VERSION
          ? OptionalLong.of(Files.size(block))
          : OptionalLong.empty();
    } catch (IOException e) {
      throw new StorageUnavailableException("cannot read metric block: " + block, e);
    }
  }
}
