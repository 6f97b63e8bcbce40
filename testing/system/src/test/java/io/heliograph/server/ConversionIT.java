package io.heliograph.server;

import static io.heliograph.server.GatedServer.API;
import static io.heliograph.server.GatedServer.json;
import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.base.encoding.Checksum;
import io.heliograph.server.storage.DataDirectory;
import io.heliograph.upgrade.run.Upgrade;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** When the server and its commands convert the data of a release. */
@Timeout(120)
class ConversionIT {

  @TempDir Path directory;

  private ReleasedData unpack(String release) throws Exception {
    ReleasedData data = new ReleasedData(ReleasedDataIT.RELEASES.resolve(release));
    data.unpack(directory);
    return data;
  }

  private Path stored() {
    return directory.resolve("data");
  }

  /** Otherwise a writer and a conversion disagree, and every start would convert. */
  @Test
  void server_leaves_nothing_to_convert() throws Exception {
    ReleasedData data = unpack("2aa342c");
    assertThat(Upgrade.of(stored()).isNeeded()).isTrue();
    Instant stoppedAt = Instant.parse("2026-01-02T03:04:05Z");
    try (Stream<Path> log = Files.walk(stored().resolve("ingest-log"))) {
      log.forEach(
          file -> assertThat(file.toFile().setLastModified(stoppedAt.toEpochMilli())).isTrue());
    }

    data.start(stored(), Map.of()).close();
    assertThat(DataDirectory.upgradedAt(stored())).isEqualTo(stoppedAt.toEpochMilli());
    assertThat(Upgrade.of(stored()).isNeeded()).isFalse();
  }

  @Test
  void verify_names_the_corrupt_file_of_an_old_directory_and_changes_nothing() throws Exception {
    unpack("48d3dc6");
    Path pages;
    try (Stream<Path> manifests =
        Files.find(stored(), 4, (path, _) -> path.endsWith("manifest.json"))) {
      pages = manifests.sorted().findFirst().orElseThrow().resolveSibling("pages");
    }
    byte[] content = Files.readAllBytes(pages);
    content[content.length / 2] ^= 1;
    Files.write(pages, content);
    Map<Path, Integer> before = checksums(stored());

    assertThat(ReleasedDataIT.corruption(stored())).first().asString().contains(pages.toString());
    assertThat(checksums(stored())).isEqualTo(before);
  }

  /** Thinning has removed most spans, so only the partition's frozen rollup has their counts. */
  @Test
  void deletion_in_an_evicted_partition_edits_its_old_rollup_and_no_object() throws Exception {
    ReleasedData data = new ReleasedData(ReleasedDataIT.RELEASES.resolve("f3fa060-retention"));
    data.unpack("archive.tar.zst", directory);
    Path archive = directory.resolve("archive");
    Map<Path, Integer> objects = checksums(archive);
    Map<String, String> keys =
        Map.of("object-store.url", archive.toString(), "object-store.read-only", "true");
    var _ = data.restore(stored(), keys);
    assertThat(stored().resolve("traces/default/0-00000000000000000007/summary")).exists();

    try (HeliographServer server = data.start(stored(), keys);
        ServerClient client = ServerClient.of(server)) {
      var _ =
          json(
              client.postQuery(
                  API + "AdminService/DeleteSpans",
                  """
                  {"filter": {"condition": {"attribute": "service.name",
                    "comparison": "COMPARISON_EQUAL", "value": {"stringValue": "risk"}}}}
                  """));
      assertThat(
              json(client.get(API + "services?start=1456826400000000000&end=1456830000000000000"))
                  .path("services"))
          .extracting(
              each -> each.path("name").asString() + " " + each.path("spanCount").asString())
          .containsExactly("billing 200", "gateway 46", "matching 10", "orders 70");
    }
    assertThat(checksums(archive)).isEqualTo(objects);
  }

  private static Map<Path, Integer> checksums(Path root) throws IOException {
    Map<Path, Integer> checksums = new TreeMap<>();
    try (Stream<Path> all = Files.walk(root)) {
      for (Path path : all.toList()) {
        byte[] bytes = Files.isDirectory(path) ? new byte[0] : Files.readAllBytes(path);
        checksums.put(path, Checksum.of(bytes, 0, bytes.length));
      }
    }
    return checksums;
  }
}
