package io.heliograph.metricstore.block;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.base.encoding.CorruptBytesException;
import io.heliograph.base.file.CorruptFileException;
import io.heliograph.metricstore.index.PartKind;
import io.heliograph.metricstore.index.TermLookup;
import io.heliograph.metricstore.paged.CompressedFrames;
import io.heliograph.metricstore.paged.FrameSource;
import io.heliograph.metricstore.paged.PageCache;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.provider.MethodSource;

/** Changes the frames of an index behind their checksums and their compression. */
final class BlockIndexFuzzer {

  private static final int PODS = 200;
  private static final BlockReader BLOCK = PodBlocks.sealed(PODS, new PageCache(0));

  /** The first byte of the input selects a frame. Each further three are a position and a value. */
  private static final class ChangedFrames implements FrameSource {
    private final byte[] input;
    private int framesRead;

    ChangedFrames(byte[] input) {
      this.input = input;
    }

    @Override
    public Path path() {
      return BLOCK.path();
    }

    @Override
    public byte[] frame(long offset) {
      byte[] payload = BLOCK.frames().frame(offset);
      if (input.length == 0 || framesRead++ != Byte.toUnsignedInt(input[0]) % 24) {
        return payload;
      }
      try {
        ByteOutput raw = new ByteOutput(16);
        raw.bytes(change(CompressedFrames.decompress(payload)));
        return CompressedFrames.compress(raw, 1);
      } catch (CorruptBytesException notCompressed) {
        return change(payload);
      }
    }

    private byte[] change(byte[] bytes) {
      for (int at = 1; at + 2 < input.length; at += 3) {
        bytes[ByteBuffer.wrap(input).getChar(at) % bytes.length] = input[at + 2];
      }
      return bytes;
    }
  }

  static Stream<byte[]> seeds() {
    return IntStream.range(0, 48).mapToObj(i -> new byte[] {(byte) i, 0, (byte) (i / 24), -1});
  }

  @MethodSource("seeds")
  @FuzzTest(maxDuration = "5m")
  void anyIndex_isReadOrReportedAsCorrupt(byte[] input) {
    try {
      long root = BLOCK.ends().offset(BlockLayout.Section.ROOT.index());
      read(
          new BlockIndex(
              IndexTables.open(new ChangedFrames(input), root, 0, new PageCache(1 << 24))));
    } catch (CorruptFileException e) {
      assertThat(e.path()).isEqualTo(BLOCK.path().toString());
    }
  }

  private static void read(BlockIndex index) {
    index.load(Long.MAX_VALUE);
    for (PartKind kind : PartKind.all()) {
      TermLookup terms = index.terms(kind);
      terms.keys().forEach(terms::valueCount);
      terms.scan(
          new byte[0],
          (_, _, _, parts) ->
              parts.forEach(
                  part -> index.anySeries(kind, part, row -> !index.overlaps(row, 0, PODS))));
    }
    for (int row = 0; row < index.seriesCount(); row++) {
      index.parts(row);
      index.pageOffset(index.page(row));
    }
  }
}
