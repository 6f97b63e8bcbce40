package io.heliograph.upgrade.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.heliograph.base.file.CorruptFileException;
import io.heliograph.testkit.fs.FaultFileSystem;
import io.heliograph.upgrade.Conversion;
import io.heliograph.upgrade.Conversion.Step;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class UpgradeTest {

  private static final int MIB = 1 << 20;

  @Test
  void current_directory_is_not_written_and_needs_no_space() throws IOException {
    FaultFileSystem disk = Uppercase.diskWith(Uppercase.NEW);
    disk.limitCapacity(disk.usedBytes());
    long operations = disk.operations();
    assertThat(Uppercase.upgrade(disk).isNeeded()).isFalse();
    assertThat(Uppercase.upgrade(disk).run()).isEmpty();
    assertThat(disk.operations()).isEqualTo(operations);
  }

  @Test
  void progress_is_reported_every_ten_seconds_and_at_the_end() throws IOException {
    FaultFileSystem disk = Uppercase.diskWith(Uppercase.OLD);
    List<String> lines = new ArrayList<>();
    AtomicLong nanos = new AtomicLong();
    var _ =
        new Upgrade(
                Uppercase.root(disk),
                List.of(new Uppercase()),
                lines::add,
                () -> nanos.addAndGet(Duration.ofSeconds(6).toNanos()))
            .run();
    assertThat(lines)
        .containsExactly(
            "converting the data of an earlier release in /data: 4 files, up to 17 bytes",
            "converted 2 of 4 files, 82 % of the bytes",
            "converted 4 of 4 files, 100 % of the bytes");
  }

  /** Three files grow from 1 to 2 MiB. The last is written beside two grown ones. */
  @Test
  void free_space_must_hold_the_growth_and_one_replacement() throws IOException {
    String content = "x".repeat(MIB);
    FaultFileSystem disk = Uppercase.diskWith(Map.of("a", content, "b", content, "c", content));
    Conversion doubling =
        root ->
            Stream.of("a", "b", "c")
                .map(root::resolve)
                .map(file -> new Step(file, 2 * MIB, to -> Files.write(to, new byte[2 * MIB])))
                .toList();
    Upgrade upgrade = new Upgrade(Uppercase.root(disk), List.of(doubling), _ -> {}, () -> 0);

    disk.limitCapacity(6 * MIB);
    long operations = disk.operations();
    assertThatThrownBy(upgrade::run)
        .hasMessageContaining(
            "the volume of /data has 3 MiB (expected: 4 MiB). No data was changed");
    assertThat(disk.operations()).isEqualTo(operations);

    disk.limitCapacity(7 * MIB + (16 << 10));
    assertThat(upgrade.run()).isEmpty();
    assertThat(disk.usedBytes()).isEqualTo(6 * MIB);
  }

  @Test
  void corrupt_file_is_moved_aside_and_the_others_are_converted() throws IOException {
    Map<String, String> old = new HashMap<>(Uppercase.OLD);
    old.put("store/file", "o1d");
    FaultFileSystem disk = Uppercase.diskWith(old);
    assertThat(Uppercase.upgrade(disk).run())
        .singleElement()
        .asString()
        .contains("/data/store/file", "a digit");
    Map<String, String> expected = new HashMap<>(Uppercase.NEW);
    expected.remove("store/file");
    expected.put("replaced/store/file", "o1d");
    assertThat(Uppercase.files(disk)).isEqualTo(expected);
  }

  @Test
  void journal_cannot_name_a_file_outside_the_directory() throws IOException {
    FaultFileSystem disk = Uppercase.diskWith(Uppercase.NEW);
    Path outside = Files.createFile(disk.path("/other.converted"));
    new Journal(Uppercase.root(disk)).write(List.of(disk.path("/other")));
    assertThatThrownBy(Uppercase.upgrade(disk)::run).isInstanceOf(CorruptFileException.class);
    assertThat(Files.exists(outside)).isTrue();
  }
}
