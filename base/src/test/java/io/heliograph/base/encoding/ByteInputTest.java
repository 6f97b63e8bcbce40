package io.heliograph.base.encoding;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.github.luben.zstd.Zstd;
import io.heliograph.base.file.CorruptFileException;
import java.nio.file.Path;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class ByteInputTest {

  private static final long[] NUMBERS = {0, 1, 127, 128, -1, 1L << 35, Long.MIN_VALUE, ~0L >>> 1};

  private static byte[] written(Consumer<ByteOutput> writer) {
    ByteOutput out = new ByteOutput(0);
    writer.accept(out);
    return out.toByteArray();
  }

  private static void write(ByteOutput out) {
    out.u8(200);
    out.u32(-7);
    for (long number : NUMBERS) {
      out.u64(number);
      out.varint(number);
      out.zigzag(number);
      out.doubleBits(number);
    }
    out.byteString(new byte[] {1, 2, 3});
  }

  @SuppressWarnings("CheckReturnValue")
  private static void read(ByteInput in) {
    assertThat(in.u8()).isEqualTo(200);
    assertThat(in.u32()).isEqualTo(-7);
    for (long number : NUMBERS) {
      assertThat(in.u64()).isEqualTo(number);
      int before = in.position();
      assertThat(in.varint()).isEqualTo(number);
      assertThat(in.position() - before).isEqualTo(ByteOutput.varintLength(number));
      assertThat(in.zigzag()).isEqualTo(number);
      assertThat(in.doubleBits()).isEqualTo(number);
    }
    assertThat(in.byteString()).containsExactly(1, 2, 3);
    assertThat(in.remaining()).isZero();
  }

  @Test
  void written_values_round_trip() {
    read(new ByteInput(written(ByteInputTest::write)));
  }

  @Test
  void truncated_bytes_are_corrupt() {
    byte[] all = written(ByteInputTest::write);
    for (int length = 0; length < all.length; length++) {
      ByteInput cut = new ByteInput(all, 0, length);
      assertThatThrownBy(() -> read(cut)).isInstanceOf(CorruptBytesException.class);
    }
  }

  /** The array extends past the input; an offset may also come from corrupt bytes. */
  @Test
  void bytes_out_of_bounds_are_corrupt() {
    byte[] array = new byte[10];
    assertThatThrownBy(() -> new ByteInput(array, 3, 2).u32())
        .isInstanceOf(CorruptBytesException.class)
        .hasMessage("data is truncated; bytes needed: 4 (expected: <= 2)");
    assertThatThrownBy(() -> new ByteInput(array, 11)).isInstanceOf(CorruptBytesException.class);
    assertThatThrownBy(() -> new ByteInput(array, -1)).isInstanceOf(CorruptBytesException.class);
  }

  @Test
  void lengths_beyond_the_input_are_corrupt() {
    byte[] large = written(out -> out.varint(Integer.MAX_VALUE));
    assertThatThrownBy(() -> new ByteInput(large).byteString())
        .isInstanceOf(CorruptBytesException.class);
    assertThatThrownBy(() -> new ByteInput(large).count())
        .isInstanceOf(CorruptBytesException.class)
        .hasMessage("count: 2147483647 (expected: 0 to 5)");
    byte[] negative = written(out -> out.varint(-1));
    assertThatThrownBy(() -> new ByteInput(negative).size())
        .isInstanceOf(CorruptBytesException.class);
    byte[] endless = {-1, -1, -1, -1, -1, -1, -1, -1, -1, -1, 1};
    assertThatThrownBy(() -> new ByteInput(endless).varint())
        .isInstanceOf(CorruptBytesException.class)
        .hasMessageStartingWith("varint is truncated or too long");
  }

  @Test
  void decompressed_length_must_be_that_of_the_frame() {
    byte[] raw = new byte[5_000];
    byte[] stored = Zstd.compress(raw);
    assertThat(Decompression.decompress(new ByteInput(stored), stored.length, raw.length))
        .isEqualTo(raw);
    assertThatThrownBy(
            () -> Decompression.decompress(new ByteInput(stored), stored.length, Integer.MAX_VALUE))
        .isInstanceOf(CorruptBytesException.class)
        .hasMessage("wrong decompressed length: 2147483647 (expected: 5000)");
  }

  @Test
  void corruption_is_reported_with_file_and_offset() {
    Path file = Path.of("/data/block");
    assertThatThrownBy(() -> Decoding.at(file, 7, () -> new ByteInput(new byte[0]).u8()))
        .isInstanceOf(CorruptFileException.class)
        .hasMessage(
            "corrupt file "
                + file
                + " at offset 7: data is truncated; bytes needed: 1 (expected: <= 0)");
    assertThatThrownBy(() -> Decoding.at(file, 7, () -> new int[-1]))
        .isInstanceOf(CorruptFileException.class);
  }
}
