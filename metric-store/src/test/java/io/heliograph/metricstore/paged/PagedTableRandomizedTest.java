package io.heliograph.metricstore.paged;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.primitives.Bytes;
import io.heliograph.base.encoding.ByteInput;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.base.file.CorruptFileException;
import io.heliograph.base.file.StorageUnavailableException;
import io.heliograph.metricstore.codec.Effort;
import io.heliograph.metricstore.codec.VectorEncoder;
import io.heliograph.testkit.fs.FaultFileSystem;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares tables with collections. Their pages pass through a temporary file. */
class PagedTableRandomizedTest {

  private final SplittableRandom random = new SplittableRandom(1);
  private final FaultFileSystem files = FaultFileSystem.create();
  private final Path temporary = files.path("/spill.tmp");
  private final Spill spill = new Spill(temporary, 5_000);
  private final MemoryFrames frames = new MemoryFrames(files.path("/block"));
  private final PageCache cache = new PageCache(1 << 20);

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 1024, 1025, 5000})
  void numbers_areReadByEntry(int size) {
    long[] expected = random.longs(size).toArray();
    // The second page gets no frame.
    Arrays.fill(expected, Math.min(size, 1000), Math.min(size, 2100), 0);
    NumberTableWriter writer = new NumberTableWriter(2, new VectorEncoder(Effort.FAST), spill, 1);
    Arrays.stream(expected).forEach(value -> writer.add(value >> 32, value));
    NumberTable table = new NumberTable(write(writer), frames, cache, 1, 1);

    assertThat(IntStream.range(0, size))
        .allMatch(i -> table.intAt(0, i) == expected[i] >> 32 && table.longAt(0, i) == expected[i]);
    assertThatThrownBy(() -> table.intAt(0, size)).isInstanceOf(CorruptFileException.class);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 400})
  void bytes_areFoundByEntryKeyAndPrefix(int size) {
    NavigableMap<byte[], Integer> lengths = new TreeMap<>(Arrays::compareUnsigned);
    while (lengths.size() < size) {
      lengths.put(key(), random.nextInt(random.nextInt(20) == 0 ? 50_000 : 2_000));
    }
    ByteTableWriter writer = new ByteTableWriter(true, spill, 1);
    lengths.forEach((key, length) -> writer.add(key, new byte[length]));
    ByteTable table = new ByteTable(write(writer), frames, cache);

    assertThat(IntStream.range(0, size).mapToObj(table::key).toArray())
        .isEqualTo(lengths.keySet().toArray());
    for (int round = 0; round < 500; round++) {
      byte[] sought = key();
      assertThat(table.find(sought).map(ByteInput::remaining))
          .isEqualTo(Optional.ofNullable(lengths.get(sought)));
      List<byte[]> found = new ArrayList<>();
      table.scan(sought, (key, _) -> found.add(key));
      assertThat(found.toArray())
          .isEqualTo(
              lengths.keySet().stream().filter(key -> Bytes.indexOf(key, sought) == 0).toArray());
    }
  }

  @Test
  void corruptTemporaryFile_failsTheWriter() {
    int record = spill.add(new byte[6_000]);
    files.flipBit(temporary, 100);
    assertThatThrownBy(() -> spill.read(record)).isInstanceOf(StorageUnavailableException.class);
  }

  private byte[] key() {
    byte[] key = new byte[random.nextInt(7)];
    for (int i = 0; i < key.length; i++) {
      key[i] = (byte) random.nextInt(-1, 2);
    }
    return key;
  }

  private ByteInput write(TableWriter writer) {
    ByteOutput root = new ByteOutput(16);
    TableWriter.write(List.of(writer), frames, root);
    spill.close();
    assertThat(Files.exists(temporary)).isFalse();
    return new ByteInput(root.toByteArray());
  }
}
