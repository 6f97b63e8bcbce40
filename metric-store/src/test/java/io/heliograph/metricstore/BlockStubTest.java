package io.heliograph.metricstore;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.heliograph.base.encoding.Checksum;
import io.heliograph.base.file.CorruptFileException;
import io.heliograph.base.file.UnknownVersionException;
import io.heliograph.metricstore.block.BlockReader;
import io.heliograph.metricstore.block.BlockStub;
import io.heliograph.metricstore.paged.PageCache;
import io.heliograph.metricstore.state.BlockFormat;
import io.heliograph.storage.remote.RemoteObject;
import io.heliograph.testkit.Seeds;
import io.heliograph.testkit.fs.FaultFileSystem;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** Tests valid and corrupt stubs and summaries. */
class BlockStubTest {

  private static final String BLOCK = "0000000000000002.block";
  private static final int MUTATIONS = Integer.getInteger("heliograph.test.stubMutations", 2_000);

  private final Path path = FaultFileSystem.create().path("/stub");

  private static byte[] golden(String name) throws IOException {
    try (InputStream in = BlockStubTest.class.getResourceAsStream("/format/" + name)) {
      return requireNonNull(in, name).readAllBytes();
    }
  }

  private byte[] summary() throws IOException {
    Files.write(path, golden("v14/tenant/" + BLOCK));
    BlockReader block = BlockReader.open(path, new PageCache(0));
    try {
      return BlockStub.summaryOf(block);
    } finally {
      block.release();
    }
  }

  private static RemoteObject object(String key) throws IOException {
    return new RemoteObject(key, golden("v14/tenant/" + BLOCK).length);
  }

  private void write(RemoteObject object, byte[] summary) throws IOException {
    BlockFormat.INSTANCE.writeStub(path, object, new ByteArrayInputStream(summary));
  }

  @Test
  void stub_keepsItsFormat() throws IOException {
    write(object("metrics/tenant/block"), summary());
    byte[] stub = Files.readAllBytes(path);
    assertThat(stub).isEqualTo(golden("stub/" + BLOCK));
    assertThat(stub).hasSizeGreaterThanOrEqualTo(96).startsWith('H', 'G', 'M', 'B', 3, 0);
  }

  @Test
  void writeStub_withMismatchedInput_isRejected() throws IOException {
    byte[] summary = summary();
    assertThatThrownBy(() -> write(new RemoteObject("key", 5), summary))
        .hasMessageContaining("size of key: 5");
    for (String key : List.of("", "a\n", "ä", "k".repeat(1_025))) {
      assertThatThrownBy(() -> write(object(key), summary)).hasMessageContaining("invalid key");
    }
    assertThatThrownBy(() -> write(object("key"), Arrays.copyOf(summary, summary.length + 1)))
        .hasMessageContaining("summary size");
    summary[9] ^= 1;
    assertThatThrownBy(() -> write(object("key"), summary))
        .hasMessageContaining("summary checksum");
  }

  @Test
  void stub_withAnyFlippedBit_isReportedByVerify() throws IOException {
    EvictedDay day = new EvictedDay();
    Path stub = day.evict().path();
    for (long bit = 0; bit < Files.size(stub) * 8; bit++) {
      day.files.flipBit(stub, bit);
      assertThat(day.corruptions()).singleElement().asString().contains(stub.toString());
      day.files.flipBit(stub, bit);
    }
    assertThat(day.objects.requests).hasValue(0);
  }

  /** Uses a valid checksum, so that the bytes reach the parser. */
  @Test
  void stub_ofRandomBytes_isOpenedOrRejected() throws IOException {
    SplittableRandom random = Seeds.random("stub_ofRandomBytes_isOpenedOrRejected");
    byte[] sound = golden("stub/" + BLOCK);
    int rejected = 0;
    for (int i = 0; i < MUTATIONS; i++) {
      Files.write(path, mutated(sound, random));
      try {
        BlockReader block = BlockReader.open(path, new PageCache(0));
        assertThat(block.remote().orElseThrow().key()).matches("[ -~]{1,1024}");
        assertThatThrownBy(block::index).isInstanceOf(CorruptFileException.class);
        block.release();
      } catch (CorruptFileException | UnknownVersionException e) {
        rejected++;
      }
    }
    assertThat(rejected).isBetween(MUTATIONS / 2, MUTATIONS - 1);
  }

  private static byte[] mutated(byte[] sound, SplittableRandom random) {
    int length = random.nextBoolean() ? sound.length : random.nextInt(1 << random.nextInt(1, 12));
    byte[] bytes = Arrays.copyOf(sound, length);
    for (int left = random.nextInt(3); left > 0 && length > 0; left--) {
      bytes[random.nextInt(length)] = (byte) random.nextInt();
    }
    if (length >= Integer.BYTES) {
      int end = length - Integer.BYTES;
      ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN).putInt(end, Checksum.of(bytes, 0, end));
    }
    return bytes;
  }
}
