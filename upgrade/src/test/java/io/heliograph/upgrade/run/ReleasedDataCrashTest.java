package io.heliograph.upgrade.run;

import static org.assertj.core.api.Assertions.assertThat;

import com.github.luben.zstd.ZstdInputStream;
import io.heliograph.base.encoding.Checksum;
import io.heliograph.base.file.FileLinks;
import io.heliograph.storage.index.PageIndexReader;
import io.heliograph.storage.partition.format.ManifestJson;
import io.heliograph.testkit.Repository;
import io.heliograph.testkit.fs.FaultFileSystem;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * All conversions, on the data of each release. An interrupted conversion must end with the same
 * files as an uninterrupted one. {@code ReleasedDataIT} checks the responses that those give.
 */
@Tag("slow")
class ReleasedDataCrashTest {

  @TempDir Path directory;

  static List<Path> releases() throws IOException {
    return FileLinks.children(Repository.resolve("testing/data/released")).stream()
        .filter(release -> Files.exists(release.resolve("data.tar.zst")))
        .toList();
  }

  @ParameterizedTest
  @MethodSource("releases")
  void crash_at_any_operation_ends_with_the_same_files(Path release) throws Exception {
    FaultFileSystem disk = unpack(release);
    Map<String, String> expected = converted(disk.processKill());
    Crashes.atEveryOperation(
        disk,
        1,
        ReleasedDataCrashTest::run,
        crashed -> assertThat(converted(crashed)).isEqualTo(expected));
  }

  /** No amount of free space lets a conversion start that it does not let finish. */
  @ParameterizedTest
  @MethodSource("releases")
  void full_disk_changes_nothing_until_there_is_space(Path release) throws Exception {
    FaultFileSystem disk = unpack(release);
    Map<String, String> expected = converted(disk.processKill());
    long operations = disk.operations();
    long usedBytes = disk.usedBytes();
    for (long freeBytes = 0; upgrade(disk).isNeeded(); freeBytes += 8192 + freeBytes / 8) {
      disk.limitCapacity(usedBytes + freeBytes);
      try {
        run(disk);
        assertThat(upgrade(disk).isNeeded()).isFalse();
      } catch (IOException e) {
        assertThat(e).hasMessageStartingWith("not enough free space");
        assertThat(disk.operations()).isEqualTo(operations);
      }
    }
    assertThat(converted(disk)).isEqualTo(expected);
  }

  private static Upgrade upgrade(FaultFileSystem disk) {
    return new Upgrade(disk.path("/data"), Conversions.ALL, _ -> {}, () -> 0);
  }

  private static void run(FaultFileSystem disk) throws IOException {
    assertThat(upgrade(disk).run()).isEmpty();
  }

  private static Map<String, String> converted(FaultFileSystem disk) throws IOException {
    run(disk);
    return Trees.read(disk.path("/data"), ReleasedDataCrashTest::describe);
  }

  /** A Lucene commit has a random ID, and so its checksum in the partition's manifest differs. */
  private static String describe(Path file) throws IOException {
    String name = String.valueOf(file.getFileName());
    byte[] bytes = Files.readAllBytes(file);
    if (name.startsWith("segments_")) {
      return new TreeMap<>(PageIndexReader.lastCommit(file.resolveSibling(""))).toString();
    }
    if (name.equals("manifest.json")) {
      return ManifestJson.read(file, bytes).toString().replaceAll("segments_[^]]*", "");
    }
    return bytes.length + " bytes, checksum " + Checksum.of(bytes, 0, bytes.length);
  }

  private FaultFileSystem unpack(Path release) throws IOException, InterruptedException {
    Process tar = new ProcessBuilder("tar", "-C", directory.toString(), "-xf", "-").start();
    try (InputStream archive =
            new ZstdInputStream(Files.newInputStream(release.resolve("data.tar.zst")));
        OutputStream input = tar.getOutputStream()) {
      archive.transferTo(input);
    }
    assertThat(tar.waitFor()).isZero();
    FaultFileSystem disk = FaultFileSystem.create();
    Trees.copy(directory.resolve("data"), disk.path("/data"));
    return disk;
  }
}
