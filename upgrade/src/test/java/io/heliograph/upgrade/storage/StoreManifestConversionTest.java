package io.heliograph.upgrade.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.base.encoding.Checksum;
import io.heliograph.base.log.LaneRule;
import io.heliograph.base.log.LogEnds;
import io.heliograph.base.log.LogPosition;
import io.heliograph.storage.engine.directory.StoreManifest;
import io.heliograph.storage.engine.lane.LaneRouting;
import io.heliograph.testkit.fs.FaultFileSystem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class StoreManifestConversionTest {

  private static final byte[] NOTES = {9, 8, 7};

  private final FaultFileSystem disk = FaultFileSystem.create();
  private final Path root = disk.path("/data");
  private final Path file = root.resolve("logs/manifest");

  /** A manifest at offset 1,000 of log partition 0. */
  private void write(int version, long... lanes) throws IOException {
    ByteOutput out = new ByteOutput(64);
    out.u32(0x4d535048);
    out.u32(version);
    LongStream.concat(LongStream.of(1, 0, 1_000), LongStream.of(lanes)).forEach(out::varint);
    out.byteString(NOTES);
    out.u32(Checksum.of(out.array(), 0, out.length()));
    Files.createDirectories(root.resolve("logs"));
    Files.write(file, out.toByteArray());
  }

  private void assertConvertedTo(LaneRouting lanes) throws IOException {
    Steps.run(new StoreManifestConversion(), root, 1);
    Path expected = Files.createDirectory(disk.path("/expected"));
    new StoreManifest(new LogEnds(List.of(new LogPosition(0, 1_000))), lanes, NOTES)
        .write(expected);
    assertThat(Files.readAllBytes(file))
        .isEqualTo(Files.readAllBytes(StoreManifest.file(expected)));
  }

  @Test
  void version_1_gets_one_lane() throws IOException {
    write(1);
    assertConvertedTo(new LaneRouting(LaneRule.ONE, 0));
  }

  @Test
  void version_2_gives_every_tenant_all_lanes() throws IOException {
    write(2, 4, 300);
    assertConvertedTo(new LaneRouting(LaneRule.all(4), 300));
  }

  /** A conversion would give it a valid checksum. */
  @Test
  void corrupt_manifest_is_left_to_its_store() throws IOException {
    write(1);
    disk.flipBit(file, 8 * 10);
    assertThat(new StoreManifestConversion().find(root)).isEmpty();
  }
}
