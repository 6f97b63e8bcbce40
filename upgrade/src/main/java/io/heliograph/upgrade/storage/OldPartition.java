package io.heliograph.upgrade.storage;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.heliograph.base.file.CorruptFileException;
import io.heliograph.base.file.FileChunks;
import io.heliograph.base.file.FileLinks;
import io.heliograph.base.file.ReadableFile;
import io.heliograph.base.file.UnknownVersionException;
import io.heliograph.storage.partition.format.ManifestJson;
import io.heliograph.storage.partition.format.PartitionManifest;
import io.heliograph.storage.partition.format.PartitionManifest.FileEntry;
import io.heliograph.storage.partition.format.Thinned;
import io.heliograph.upgrade.Conversion.Step;
import io.heliograph.upgrade.FileConversion;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A partition with files in an earlier format. Its manifest has their checksums, so they cannot be
 * replaced one by one. The whole directory is, by one with hard links to the other files.
 *
 * @param manifest empty for a live partition
 * @param rollups the old frozen rollups, by their names in the manifest
 */
record OldPartition(
    Path directory,
    Optional<PartitionManifest> manifest,
    boolean hasOldCommit,
    Map<String, FileConversion> rollups) {

  private static final Logger LOG = LoggerFactory.getLogger(OldPartition.class);

  private static final String INDEX = "index";
  private static final Pattern COMMIT = Pattern.compile("index/(pending_)?segments.*");
  private static final Pattern OLD_INDEX = Pattern.compile("\"partitionFormat\" : [34],");

  /** For the commit and the manifest. */
  private static final long SMALL_FILES_BYTES = 16 << 10;

  /** Empty if it is current, or if its store must report it. */
  static Optional<OldPartition> read(Path directory, List<FileConversion> conversions)
      throws IOException {
    Path file = directory.resolve(PartitionManifest.FILE_NAME);
    Path index = directory.resolve(INDEX);
    if (!Files.isRegularFile(file)) {
      return IndexCommit.isOld(index)
          ? Optional.of(new OldPartition(directory, Optional.empty(), true, Map.of()))
          : Optional.empty();
    }
    byte[] json = Files.readAllBytes(file);
    PartitionManifest manifest;
    try {
      manifest = ManifestJson.read(file, json);
    } catch (IllegalArgumentException | ArithmeticException | UnknownVersionException e) {
      return Optional.empty();
    }
    // The manifest saves each start from opening thousands of indexes.
    boolean hasOldCommit =
        OLD_INDEX.matcher(new String(json, ISO_8859_1)).find() && IndexCommit.isOld(index);
    Map<String, FileConversion> rollups = new TreeMap<>();
    for (FileEntry entry : manifest.files()) {
      if (entry.name().startsWith(Thinned.ROLLUPS + "/")) {
        FileConversion.of(directory.resolve(entry.name()), conversions)
            .ifPresent(conversion -> rollups.put(entry.name(), conversion));
      }
    }
    return hasOldCommit || !rollups.isEmpty()
        ? Optional.of(new OldPartition(directory, Optional.of(manifest), hasOldCommit, rollups))
        : Optional.empty();
  }

  Step step() {
    long rollupBytes =
        manifest.stream()
            .flatMap(sealed -> sealed.files().stream())
            .filter(entry -> rollups.containsKey(entry.name()))
            .mapToLong(FileEntry::sizeBytes)
            .sum();
    return new Step(directory, SMALL_FILES_BYTES + 2 * rollupBytes, this::write);
  }

  private void write(Path replacement) throws IOException {
    link(directory, replacement);
    List<String> written = new ArrayList<>();
    if (hasOldCommit) {
      written.add(
          INDEX + "/" + IndexCommit.convert(directory.resolve(INDEX), replacement.resolve(INDEX)));
    }
    for (Map.Entry<String, FileConversion> rollup : rollups.entrySet()) {
      Path converted = replacement.resolve(rollup.getKey());
      try {
        rollup.getValue().copy(directory.resolve(rollup.getKey()), converted);
        written.add(rollup.getKey());
      } catch (CorruptFileException e) {
        // The partition's rows are intact. Queries warn about the thinned range, as they did.
        LOG.warn("omitting a corrupt frozen rollup: {}", e.getMessage());
        Files.deleteIfExists(converted);
      }
    }
    if (manifest.isPresent()) {
      writeManifest(manifest.get(), written, replacement);
    }
  }

  private boolean isReplaced(String name) {
    return name.equals(PartitionManifest.FILE_NAME)
        || rollups.containsKey(name)
        || (hasOldCommit && COMMIT.matcher(name).matches());
  }

  private void link(Path source, Path target) throws IOException {
    if (Files.isDirectory(source)) {
      Files.createDirectory(target);
      for (Path child : FileLinks.children(source)) {
        link(child, target.resolve(String.valueOf(child.getFileName())));
      }
    } else if (!isReplaced(directory.relativize(source).toString())) {
      try {
        Files.createLink(target, source);
      } catch (FileSystemException | UnsupportedOperationException e) {
        // A single server without backups runs on a file system without hard links too.
        Files.copy(source, target);
      }
    }
  }

  /** The other files keep their entries, so that a lost or corrupt one is still noticed. */
  private void writeManifest(PartitionManifest old, List<String> written, Path replacement)
      throws IOException {
    List<FileEntry> files = new ArrayList<>(old.files());
    files.removeIf(entry -> isReplaced(entry.name()));
    for (String name : written) {
      try (ReadableFile file = ReadableFile.openGrowing(replacement.resolve(name))) {
        files.add(new FileEntry(name, file.sizeBytes(), FileChunks.checksum(file)));
      }
    }
    files.sort(Comparator.comparing(FileEntry::name));
    Files.write(
        replacement.resolve(PartitionManifest.FILE_NAME), ManifestJson.write(old.withFiles(files)));
  }
}
