package io.heliograph.upgrade.traces;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.base.encoding.ByteOutput;
import io.heliograph.base.encoding.CheckedFile;
import io.heliograph.testkit.fs.FaultFileSystem;
import io.heliograph.upgrade.run.Upgrade;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code ReleasedDataIT} queries the rollups that releases wrote, also a frozen one. */
class ServiceRollupFilesTest {

  private static final int NO_FORM = -1;

  private final Path root = FaultFileSystem.create().path("/data");
  private final Path file = root.resolve("traces-rollups/tenant/0-1");

  @ParameterizedTest
  @CsvSource({"5, -1, 0", "6, -1, 0", "7, 1, 3", "7, 2, 3"})
  void earlierRollup_losesItsGeneration_andKeepsTheRest(int version, int form, int currentForm)
      throws IOException {
    upgrade(rollup(version, 300, form));

    assertThat(file).hasBinaryContent(rollup(7, 0, currentForm));
  }

  @ParameterizedTest
  @CsvSource({"7, 0", "7, 3", "8, 1"})
  void currentOrNewerRollup_isUnchanged(int version, int form) throws IOException {
    upgrade(rollup(version, 300, form));

    assertThat(file).hasBinaryContent(rollup(version, 300, form));
  }

  @Test
  void filesThatCannotServeQueries_areDeleted() throws IOException {
    byte[] corrupt = rollup(6, 300, NO_FORM);
    corrupt[20] ^= 1;
    byte[] manifest = new CheckedFile("HGRM", 1).encode(new ByteOutput(1));
    for (byte[] content : List.of(rollup(2, 0, NO_FORM), corrupt, manifest)) {
      upgrade(content);

      assertThat(file).doesNotExist();
    }
  }

  private void upgrade(byte[] content) throws IOException {
    Files.createDirectories(file.resolveSibling(""));
    Files.write(file, content);
    assertThat(Upgrade.of(root).run()).isEmpty();
    assertThat(Upgrade.of(root).isNeeded()).isFalse();
  }

  private static byte[] rollup(int version, long generation, int form) {
    ByteOutput fields = new ByteOutput(64);
    fields.varint(70_000);
    fields.u64(1);
    fields.u64(2);
    fields.varint(generation);
    if (form != NO_FORM) {
      fields.u8(form);
    }
    fields.string("keys and slices");
    byte[] directory = new CheckedFile("HGRU", version).encode(fields);
    ByteOutput out = new ByteOutput(128);
    out.u32(directory.length);
    out.bytes(directory);
    out.bytes("cells".getBytes(UTF_8));
    return out.toByteArray();
  }
}
