package io.heliograph.upgrade.storage;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.base.file.CorruptFileException;
import io.heliograph.base.file.MemoryFile;
import io.heliograph.base.file.ReadableFile;
import io.heliograph.storage.index.PageIndexReader;
import io.heliograph.storage.partition.PartitionFiles;
import io.heliograph.storage.partition.PartitionRevisions;
import io.heliograph.storage.partition.PartitionVerifier;
import io.heliograph.storage.partition.format.ManifestJson;
import io.heliograph.storage.partition.format.PartitionFrames;
import io.heliograph.storage.partition.format.PartitionManifest;
import io.heliograph.storage.partition.format.PartitionState;
import io.heliograph.testkit.Repository;
import io.heliograph.upgrade.FileConversion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PartitionConversionTest {

  private static final String NAME = "0-00000000000000000100";

  /** Turns "old" into "current". Any longer text that starts with "old" is corrupt. */
  private static final FileConversion ROLLUPS =
      new FileConversion() {
        @Override
        public boolean isOld(ReadableFile file) {
          return new String(file.read(0, 3), UTF_8).equals("old");
        }

        @Override
        public ReadableFile convert(ReadableFile old) {
          if (old.sizeBytes() > 3) {
            throw new CorruptFileException(old.path(), 3, "unexpected bytes");
          }
          return new MemoryFile(old.path(), "current".getBytes(UTF_8));
        }
      };

  private final PartitionConversion conversion = new PartitionConversion(List.of(ROLLUPS));

  @TempDir Path root;

  private Path golden(String version, String path) throws IOException {
    Path source =
        Repository.resolve(
            "storage/core/src/test/resources/format/" + version + "/partition/" + NAME);
    Path target = root.resolve(path);
    Files.createDirectories(target.resolveSibling(""));
    try (Stream<Path> files = Files.walk(source)) {
      for (Path file : files.toList()) {
        Files.copy(file, target.resolve(source.relativize(file)));
      }
    }
    return target;
  }

  private static PartitionManifest manifest(Path partition) throws IOException {
    Path file = partition.resolve(PartitionManifest.FILE_NAME);
    return ManifestJson.read(file, Files.readAllBytes(file));
  }

  @ParameterizedTest
  @ValueSource(strings = {"v3", "v4"})
  void sealed_partition_keeps_its_pages_and_its_revision(String version) throws IOException {
    Path partition = golden(version, "logs/tenant-1/lane-1-of-2/" + NAME);
    Path pages = Files.createLink(root.resolve("pages"), partition.resolve("pages"));
    var revision = PartitionRevisions.read(partition);
    Steps.run(conversion, root, 1);
    assertThat(PartitionVerifier.verify(partition)).isEmpty();
    assertThat(PartitionRevisions.read(partition)).isEqualTo(revision);
    assertThat(Files.isSameFile(pages, partition.resolve("pages"))).isTrue();
  }

  @Test
  void current_partition_is_left_alone() throws IOException {
    golden("v5", "logs/tenant-1/" + NAME);
    assertThat(conversion.find(root)).isEmpty();
  }

  @Test
  void rewrite_that_a_kill_left_without_its_name_is_converted() throws IOException {
    Path partition = golden("v4", "logs/tenant-1/" + NAME + ".rewritten");
    Steps.run(conversion, root, 1);
    assertThat(PageIndexReader.lastCommit(partition.resolve("index"))).containsEntry("format", "5");
  }

  /** Version 3 recorded neither the payload size nor the first frame's receive time. */
  @Test
  void live_partition_of_version_3_gets_estimates_from_its_metadata() throws IOException {
    Path partition = golden("v3", "traces/tenant-1/" + NAME);
    PartitionState sealed = manifest(partition).state();
    Files.delete(partition.resolve(PartitionManifest.FILE_NAME));
    Steps.run(conversion, root, 1);
    Path index = partition.resolve("index");
    long first = sealed.frames().minUnixNanos();
    assertThat(PartitionState.ofUserData(index, PageIndexReader.lastCommit(index)).frames())
        .isEqualTo(
            new PartitionFrames(
                first, first, sealed.frames().maxUnixNanos(), 10 * sealed.pageFileLength()));
  }

  @Test
  void lost_file_stays_in_the_manifest() throws IOException {
    Path partition = golden("v4", "logs/tenant-1/" + NAME);
    Files.delete(partition.resolve("pages"));
    Steps.run(conversion, root, 1);
    assertThat(manifest(partition).files().getLast().name()).isEqualTo("pages");
  }

  @Test
  void old_frozen_rollup_is_converted_and_a_corrupt_one_is_omitted() throws IOException {
    Path partition = golden("v5", "traces/tenant-1/" + NAME);
    Path frozen = Files.createDirectory(partition.resolve("frozen"));
    Files.writeString(frozen.resolve("a"), "old");
    Files.writeString(frozen.resolve("b"), "other");
    Files.writeString(frozen.resolve("c"), "old, corrupt");
    Files.write(
        partition.resolve(PartitionManifest.FILE_NAME),
        ManifestJson.write(manifest(partition).withFiles(PartitionFiles.list(partition))));
    Steps.run(conversion, root, 1);
    assertThat(frozen.resolve("a")).hasContent("current");
    assertThat(frozen.resolve("b")).hasContent("other");
    assertThat(frozen.resolve("c")).doesNotExist();
    assertThat(manifest(partition).files()).isEqualTo(PartitionFiles.list(partition));
  }

  @Test
  void old_copy_of_an_evicted_rollup_is_deleted() throws IOException {
    Path copies = Files.createDirectories(root.resolve("traces-frozen/kind/tenant-1"));
    Files.writeString(copies.resolve("a"), "old");
    Files.writeString(copies.resolve("b"), "current");
    Steps.run(new FrozenCopyConversion(List.of(ROLLUPS)), root, 1);
    assertThat(copies.resolve("a")).doesNotExist();
    assertThat(copies.resolve("b")).exists();
  }
}
