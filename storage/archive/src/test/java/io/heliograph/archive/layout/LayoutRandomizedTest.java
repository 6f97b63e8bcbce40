package io.heliograph.archive.layout;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.base.encoding.CheckedFile;
import io.heliograph.base.encoding.Checksum;
import io.heliograph.base.file.CorruptFileException;
import io.heliograph.cluster.snapshot.SnapshotList;
import io.heliograph.storage.remote.RemoteObject;
import io.heliograph.testkit.Seeds;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.function.BiFunction;
import org.junit.jupiter.api.Test;

/** Parses arbitrary content with a valid checksum. */
final class LayoutRandomizedTest {

  private static final UUID ID = new UUID(1, 2);
  private static final RemoteObject OBJECT = new RemoteObject("000001/units/a/b/1-c/2.d.data", 300);

  private final SplittableRandom random = Seeds.random("LayoutRandomizedTest");

  @Test
  void eachObject_roundTrips_andAnyOtherContentIsReadOrReportedAsCorruption() {
    SnapshotList list =
        new SnapshotList(
            ID,
            Map.of("traces", 7L),
            List.of("traces"),
            List.of(new SnapshotList.Entry("traces/a", 0)));
    SnapshotCommit snapshot =
        new SnapshotCommit(ID, 1, 2, list, Map.of("traces/a", OBJECT), OBJECT, -3, Set.of("k"));
    Timeline timeline = new Timeline(3, ID, ID, 4);
    UnitCommit unit = new UnitCommit(ID, 5, OBJECT);

    check(snapshot, snapshot.encode(), SnapshotCommit::decode);
    check(timeline, timeline.encode(), Timeline::decode);
    check(unit, unit.encode(), UnitCommit::decode);
    check(Set.of("a", "b"), Hold.encode(Set.of("a", "b")), Hold::decode);
  }

  private <T> void check(T value, byte[] bytes, BiFunction<String, byte[], T> decoder) {
    assertThat(decoder.apply("key", bytes)).isEqualTo(value);
    CheckedFile form = new CheckedFile(new String(bytes, 0, 4, US_ASCII), 1);
    int corrupt = 0;
    for (int round = 0; round < 3_000; round++) {
      byte[] content = Arrays.copyOfRange(bytes, 12, bytes.length - 4 - random.nextInt(2));
      for (int left = 1 + random.nextInt(6); left > 0; left--) {
        content[random.nextInt(content.length)] = (byte) random.nextInt();
      }
      ByteOutput out = new ByteOutput(content.length);
      out.bytes(content);
      try {
        var _ = decoder.apply("key", form.encode(out));
      } catch (CorruptFileException e) {
        assertThat(e).hasMessageContaining("key");
        corrupt++;
      }
    }
    assertThat(corrupt).isPositive();
  }

  @Test
  void joinedContent_isItsPartsInOrder_inAnyRange() throws IOException {
    ByteArrayOutputStream whole = new ByteArrayOutputStream();
    List<JoinedContent.Part> parts = new ArrayList<>();
    for (int length : new int[] {0, 5, 0, 0, 600_000, 1, 0}) {
      byte[] bytes = new byte[length];
      random.nextBytes(bytes);
      whole.writeBytes(bytes);
      parts.add(JoinedContent.Part.of(bytes));
    }
    JoinedContent content = new JoinedContent(parts);

    assertThat(content.crc()).isEqualTo(Checksum.of(whole.toByteArray(), 0, whole.size()));
    for (int round = 0; round < 20; round++) {
      int from = random.nextInt(10);
      int to = whole.size() - random.nextInt(round % 2 == 0 ? 3 : 500_000);
      assertThat(content.open(from, to - from).readAllBytes())
          .isEqualTo(Arrays.copyOfRange(whole.toByteArray(), from, to));
    }
  }

  @Test
  void joinedContent_readByteByByte_hasUnsignedValuesAndAnEnd() throws IOException {
    InputStream in =
        new JoinedContent(List.of(JoinedContent.Part.of(new byte[] {1, -1, 3}))).open(1, 1);

    assertThat(in.read()).isEqualTo(255);
    assertThat(in.read(new byte[1], 0, 0)).isZero();
    assertThat(in.read()).isEqualTo(-1);
  }
}
