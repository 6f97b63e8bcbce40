package io.heliograph.base.encoding;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.heliograph.base.file.CorruptFileException;
import io.heliograph.base.file.UnknownVersionException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CheckedFileTest {

  private static final CheckedFile FORMAT = new CheckedFile("TEST", 2);

  @TempDir private Path directory;

  private Path written(CheckedFile format) {
    Path file = directory.resolve("below").resolve("file");
    ByteOutput content = new ByteOutput(8);
    content.u64(42);
    format.write(file, content);
    return file;
  }

  @Test
  void content_roundTrips() {
    assertThat(FORMAT.read(directory.resolve("none"), ByteInput::u64)).isEmpty();
    assertThat(FORMAT.read(written(FORMAT), ByteInput::u64)).contains(42L);
  }

  @Test
  void anyFlippedBit_andAnyTruncation_isCorruption() throws IOException {
    Path file = written(FORMAT);
    byte[] intact = Files.readAllBytes(file);
    for (int bit = 0; bit < intact.length * Byte.SIZE; bit++) {
      byte[] flipped = intact.clone();
      flipped[bit / Byte.SIZE] ^= (byte) (1 << (bit % Byte.SIZE));
      for (byte[] corrupt : List.of(flipped, Arrays.copyOf(intact, bit / Byte.SIZE))) {
        Files.write(file, corrupt);
        assertThatThrownBy(() -> FORMAT.read(file, ByteInput::u64))
            .isInstanceOf(CorruptFileException.class);
      }
    }
  }

  @Test
  void anotherVersion_isReported() {
    Path file = written(new CheckedFile("TEST", 3));
    assertThatThrownBy(() -> FORMAT.read(file, ByteInput::u64))
        .isInstanceOf(UnknownVersionException.class)
        .hasMessageContaining("3 (expected: 2)");
  }
}
