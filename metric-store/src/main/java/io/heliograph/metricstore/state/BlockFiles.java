package io.heliograph.metricstore.state;

import static java.util.stream.Collectors.toSet;

import io.heliograph.base.file.DurableFiles;
import io.heliograph.base.file.FileLinks;
import io.heliograph.metricstore.block.UnlistedBlocks;
import io.heliograph.metricstore.manifest.BlockEntry;
import io.heliograph.metricstore.manifest.Manifest;
import io.heliograph.storage.TenantDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** The block files in a store's directory, whether or not the manifest lists them. */
final class BlockFiles {

  private static final Pattern NAME = Pattern.compile("[0-7][0-9a-f]{15}\\.block");

  private BlockFiles() {}

  static Path pathOf(Path directory, BlockEntry entry) {
    return TenantDirectory.of(directory, entry.tenant()).resolve(entry.fileName());
  }

  static boolean isBlock(Path file) {
    return NAME.matcher(file.getFileName().toString()).matches();
  }

  static long numberOf(Path block) {
    return HexFormat.fromHexDigitsToLong(block.getFileName().toString(), 0, 16);
  }

  /** The blocks that a manifest does not list, and that are not the store's unfinished work. */
  static List<Path> unknown(Path directory, Manifest manifest) throws IOException {
    return unlisted(directory, manifest).stream()
        .filter(block -> !UnlistedBlocks.isMarked(block))
        .toList();
  }

  /** Deletes the store's unfinished work. */
  static void deleteLeftovers(Path directory, Manifest manifest) throws IOException {
    for (Path block : unlisted(directory, manifest)) {
      if (UnlistedBlocks.isMarked(block)) {
        UnlistedBlocks.delete(block);
      }
    }
    for (Path file : files(directory)) {
      if (file.toString().endsWith(DurableFiles.TEMPORARY_SUFFIX)) {
        Files.deleteIfExists(file);
      }
    }
  }

  private static List<Path> unlisted(Path directory, Manifest manifest) throws IOException {
    Set<Path> listed =
        manifest.blocks().stream().map(entry -> pathOf(directory, entry)).collect(toSet());
    return files(directory).stream()
        .filter(BlockFiles::isBlock)
        .filter(file -> !listed.contains(file))
        .toList();
  }

  private static List<Path> files(Path directory) throws IOException {
    List<Path> files = new ArrayList<>();
    if (Files.isDirectory(directory)) {
      for (Path tenant : TenantDirectory.all(directory)) {
        files.addAll(FileLinks.children(tenant));
      }
    }
    return files;
  }
}
