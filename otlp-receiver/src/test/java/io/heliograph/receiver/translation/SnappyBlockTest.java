package io.heliograph.receiver.translation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.heliograph.receiver.ingest.InFlightBytes;
import io.heliograph.receiver.ingest.RequestBuffer;
import io.heliograph.receiver.ingest.RequestBuffer.Fill;
import io.heliograph.receiver.ingest.RequestMemory;
import io.heliograph.testkit.Seeds;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.compression.Snappy;
import java.io.IOException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests valid, corrupt and unexpectedly large blocks. */
final class SnappyBlockTest {

  private static final int MAX_BYTES = 1 << 20;
  private static final int PIECE_BYTES = 1 << 15;

  private final InFlightBytes inFlight = new InFlightBytes(4 * MAX_BYTES);
  private final RequestBuffer target = new RequestBuffer(inFlight, MAX_BYTES);

  /** Netty's encoder is made for pieces of 32 KiB, of which a block may have many. */
  private static byte[] encode(byte[] plain) {
    ByteBuf block = Unpooled.buffer();
    int rest = plain.length;
    while (rest > 0x7F) {
      block.writeByte(rest | 0x80);
      rest >>>= 7;
    }
    block.writeByte(rest);
    for (int from = 0; from < plain.length; from += PIECE_BYTES) {
      int length = Math.min(PIECE_BYTES, plain.length - from);
      ByteBuf piece = Unpooled.buffer();
      new Snappy().encode(Unpooled.wrappedBuffer(plain, from, length), piece, length);
      while (piece.readByte() < 0) {
        // Skips the piece's own length prefix.
      }
      block.writeBytes(piece);
    }
    byte[] encoded = new byte[block.readableBytes()];
    block.readBytes(encoded);
    return encoded;
  }

  private Fill decode(byte[] encoded) throws IOException {
    try (RequestBuffer source = new RequestBuffer(inFlight, MAX_BYTES)) {
      source.append(encoded, 0, encoded.length);
      return SnappyBlock.decode(source, target);
    }
  }

  private byte[] decoded() {
    return Arrays.copyOf(target.bytes(), target.length());
  }

  @Test
  void block_isDecoded() throws IOException {
    SplittableRandom random = Seeds.random("SnappyBlockTest");
    byte[] plain = new byte[200_000];
    for (int i = 0; i < plain.length; i++) {
      plain[i] = (byte) random.nextInt(1 + i % 7);
    }

    assertThat(decode(encode(plain))).isEqualTo(Fill.COMPLETE);
    assertThat(Arrays.equals(decoded(), plain)).isTrue();
  }

  @Test
  void encodedBlock_isDecodedHereAndByNetty() throws IOException {
    SplittableRandom random = Seeds.random("SnappyBlockTest.encoding");
    for (int round = 0; round < 40; round++) {
      byte[] plain = new byte[random.nextInt(1 << random.nextInt(18))];
      int period = 1 + random.nextInt(1 << random.nextInt(17));
      int symbols = 1 + random.nextInt(1 << random.nextInt(9));
      for (int i = 0; i < plain.length; i++) {
        boolean repeats = i >= period && random.nextInt(50) > 0;
        plain[i] = repeats ? plain[i - period] : (byte) random.nextInt(symbols);
      }

      byte[] block = io.heliograph.snappy.Snappy.encode(plain, plain.length);

      ByteBuf decoded = Unpooled.buffer();
      new Snappy().decode(Unpooled.wrappedBuffer(block), decoded);
      assertThat(decoded).isEqualTo(Unpooled.wrappedBuffer(plain));
      assertThat(io.heliograph.snappy.Snappy.decode(block, plain.length)).isEqualTo(plain);
    }
  }

  @Test
  void rareElements_areDecoded() throws IOException {
    String literalWithLongLength = "fc01000000" + "6162";
    String copyWithLongDistance = "13" + "02000000";

    decode(HexFormat.of().parseHex("07" + literalWithLongLength + copyWithLongDistance));

    assertThat(new String(decoded(), UTF_8)).isEqualTo("abababa");
  }

  @Test
  void mutatedBlock_isRejectedOrDecodedAsNettyDoes() {
    SplittableRandom random = Seeds.random("SnappyBlockTest.mutations");
    byte[] valid = encode("a request, a request and a longer request".repeat(5).getBytes(UTF_8));
    int rejected = 0;
    for (int round = 0; round < 5_000; round++) {
      byte[] block = valid.clone();
      block[random.nextInt(block.length)] = (byte) random.nextInt();
      try {
        byte[] plain = io.heliograph.snappy.Snappy.decode(block, MAX_BYTES);
        ByteBuf expected = Unpooled.buffer();
        new Snappy().decode(Unpooled.wrappedBuffer(block), expected);
        assertThat(Unpooled.wrappedBuffer(plain)).isEqualTo(expected);
      } catch (IOException e) {
        rejected++;
      }
    }
    assertThat(rejected).isBetween(500, 4_500);
  }

  @Test
  void emptyBlock_isAnEmptyMessage() throws IOException {
    assertThat(decode(new byte[1])).isEqualTo(Fill.COMPLETE);
    assertThat(decoded()).isEmpty();
  }

  @Test
  void everyPrefix_isRejected() {
    byte[] encoded = encode("a request, a request and a longer request".getBytes(UTF_8));

    for (int length = 0; length < encoded.length; length++) {
      byte[] cut = Arrays.copyOf(encoded, length);
      assertThatThrownBy(() -> decode(cut)).as("length %s", length).isInstanceOf(IOException.class);
    }
  }

  /**
   * The first is Snappy's frame format, which is not allowed, the others break the block format.
   */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "ff060000734e61507059",
        "ffffffffff",
        "ffffffff0f",
        "8080808008",
        "ffffffffffff01",
        "04010000",
        "0400610861",
        "0a01ff"
      })
  void somethingElse_isRejected(String hex) {
    assertThatThrownBy(() -> decode(HexFormat.of().parseHex(hex))).isInstanceOf(IOException.class);
  }

  /** No memory is allocated for a length that the following bytes cannot expand to. */
  @Test
  void hugeLengthOfASmallBody_isRejectedBeforeItIsReserved() {
    byte[] claim = {(byte) 0xff, (byte) 0xff, 0x3f, 0, 'a'};

    assertThatThrownBy(() -> decode(claim)).isInstanceOf(IOException.class);
    assertThat(inFlight.reservedBytes()).isZero();
  }

  @Test
  void blockOverTheRequestLimit_isTooLarge() throws IOException {
    assertThat(decode(encode(new byte[MAX_BYTES + 1]))).isEqualTo(Fill.TOO_LARGE);
    assertThat(inFlight.reservedBytes()).isZero();
  }

  @Test
  void blockOverTheMemoryBudget_isRejectedTemporarily() throws IOException {
    assertThat(new RequestMemory(inFlight).reserve(3 * MAX_BYTES / 2 + 1000))
        .isEqualTo(Fill.COMPLETE);

    assertThat(decode(encode(new byte[MAX_BYTES]))).isEqualTo(Fill.OVERLOADED);
  }
}
