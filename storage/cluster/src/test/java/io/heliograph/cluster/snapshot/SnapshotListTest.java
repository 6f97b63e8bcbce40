package io.heliograph.cluster.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.heliograph.base.encoding.Checksum;
import io.heliograph.cluster.snapshot.SnapshotList.Entry;
import io.heliograph.testkit.Seeds;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SnapshotListTest {

  private static final UUID ID = new UUID(1, 2);
  private static final SnapshotList LIST =
      new SnapshotList(
          ID,
          Map.of("logs", 3L << 40),
          List.of("logs", "logs/ab"),
          List.of(new Entry("logs/ab/cd", 5L << 32), new Entry("ef", 0)));

  @Test
  void bytes_match_the_documented_format() throws IOException {
    byte[] bytes = LIST.encode();

    assertThat(HexFormat.of().formatHex(bytes, 0, bytes.length - 4))
        .isEqualTo(
            "4847534c01000000"
                + "01000000000000000200000000000000"
                + "01046c6f67730000000000030000"
                + "02046c6f6773076c6f67732f6162"
                + "020a6c6f67732f61622f636400000000050000000265660000000000000000");
    assertThat(SnapshotList.decode(bytes)).isEqualTo(LIST);
  }

  @Test
  void unknown_version_is_rejected_by_name() {
    byte[] bytes = LIST.encode();
    bytes[4] = 2;

    assertThatThrownBy(() -> SnapshotList.decode(bytes))
        .hasMessage("unsupported snapshot file list version: 2 (expected: 1)");
  }

  @Test
  void every_flipped_bit_and_every_truncation_is_rejected() {
    int length = LIST.encode().length;
    for (int bit = 0; bit < 8 * length; bit++) {
      byte[] flipped = LIST.encode();
      flipped[bit / 8] ^= (byte) (1 << (bit % 8));
      byte[] cut = Arrays.copyOf(LIST.encode(), bit / 8);
      assertThatThrownBy(() -> SnapshotList.decode(flipped)).isInstanceOf(IOException.class);
      assertThatThrownBy(() -> SnapshotList.decode(cut)).isInstanceOf(IOException.class);
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "..",
        "../x",
        "logs/..",
        "logs/.",
        "logs/../../x",
        "/x",
        "logs/",
        "logs//x",
        "logs/..\\x",
        "c:x",
        "logs/x\0",
        "logs/x\ny",
        "logs",
        "unlisted/x"
      })
  void name_that_is_not_a_new_path_in_the_directory_is_rejected(String name) {
    assertThatThrownBy(
            () -> new SnapshotList(ID, Map.of(), List.of("logs"), List.of(new Entry(name, 1))))
        .hasMessageStartingWith("invalid file name: '");
    assertThatThrownBy(() -> new SnapshotList(ID, Map.of(), List.of("logs", name), List.of()))
        .hasMessageStartingWith("invalid file name: '");
  }

  @ParameterizedTest
  @ValueSource(longs = {-1, 1L << 60, Long.MAX_VALUE})
  void lengths_that_overflow_are_rejected(long length) {
    List<Entry> files = List.of(new Entry("a", 1), new Entry("b", length));

    assertThatThrownBy(() -> new SnapshotList(ID, Map.of(), List.of(), files))
        .hasMessageStartingWith("invalid length of b: ");
  }

  /** Recomputes the checksum, so that the bytes reach the parser. */
  @Test
  void random_changes_are_rejected_or_stay_inside_the_directory() {
    SplittableRandom random = Seeds.random("SnapshotListTest");
    byte[] likely = {'.', '.', '/', '\\', 0, 1, 2, -1, 127};
    Path root = Path.of("/data");
    int accepted = 0;
    for (int round = 0; round < 20_000; round++) {
      byte[] bytes = LIST.encode();
      if (random.nextInt(8) == 0) {
        bytes = Arrays.copyOf(bytes, random.nextInt(12, 2 * bytes.length));
      }
      for (int changes = random.nextInt(1, 4); changes > 0; changes--) {
        byte value =
            random.nextBoolean() ? likely[random.nextInt(likely.length)] : (byte) random.nextInt();
        int from = random.nextInt(8, bytes.length);
        Arrays.fill(bytes, from, Math.min(bytes.length, from + random.nextInt(1, 3)), value);
      }
      int end = bytes.length - 4;
      ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN).putInt(end, Checksum.of(bytes, 0, end));
      try {
        SnapshotList list = SnapshotList.decode(bytes);
        accepted++;
        assertThat(list.lengthBytes()).isNotNegative();
        for (Entry file : list.files()) {
          assertThat(root.resolve(file.name()).normalize().toString())
              .isEqualTo(root + "/" + file.name());
        }
      } catch (IOException e) {
        assertThat(e.getMessage()).startsWith("invalid snapshot file list: ");
      }
    }
    assertThat(accepted).isBetween(1_000, 19_000);
  }
}
