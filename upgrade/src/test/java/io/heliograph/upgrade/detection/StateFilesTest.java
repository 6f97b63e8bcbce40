package io.heliograph.upgrade.detection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.google.common.hash.Hashing;
import com.google.common.io.Resources;
import io.heliograph.alertingruntime.detection.scoring.StateFile;
import io.heliograph.detection.DetectorSettings;
import io.heliograph.detection.detector.Detector;
import io.heliograph.upgrade.Conversion.Step;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Release 3e5e425 read all of these versions itself. Each digest is that of the state that it wrote
 * after reading one.
 */
class StateFilesTest {

  @TempDir private Path data;

  private static byte[] resource(String name) throws IOException {
    return Resources.toByteArray(Resources.getResource("detection/" + name));
  }

  private static String digestOfRestored(byte[] state) {
    byte[] written = Detector.decode(DetectorSettings.STANDARD, state).encode();
    return Hashing.sha256().hashBytes(written).toString().substring(0, 16);
  }

  private Path store(byte[] content) throws IOException {
    Path directory = Files.createDirectories(data.resolve("detection"));
    return Files.write(directory.resolve("default.detector"), content);
  }

  @ParameterizedTest
  @CsvSource({
    "v2.state, 6a6d8903a36ae26f",
    "v3.state, 6dca269b480efcff",
    "v4.state, 7f97ee80e787537a",
    "v5.state, 7f97ee80e787537a",
    "v6.state, 7f97ee80e787537a",
    "v7.state, edd5d57299e73e97",
    "v8.state, 2603d5f689329a68",
    "v9.state, 0ab59baaa13fedfc"
  })
  void state_keepsItsBaselines(String name, String digest) throws IOException {
    byte[] old = resource(name);

    assertThat(digestOfRestored(DetectorStates.converted(old))).isEqualTo(digest);
    assertThatIllegalArgumentException()
        .isThrownBy(() -> digestOfRestored(old))
        .withMessageContaining("unsupported detector state version");
  }

  /** Each file has an open incident. */
  @ParameterizedTest
  @CsvSource({
    "2aa342c.detector, 9ffe4d8bc907fb94",
    "064b7a6.detector, 5dea2717cb4da93d",
    "6fe9f85.detector, e5efe0e21d7e8ab0"
  })
  void file_isConvertedOnce(String name, String digest) throws IOException {
    Path file = store(resource(name));
    Path replacement = data.resolve("replacement");

    List<Step> steps = new StateFiles().find(data);
    assertThat(steps).map(Step::target).containsExactly(file);
    steps.getFirst().writer().write(replacement);

    assertThat(replacement).hasSize(steps.getFirst().sizeBytes());
    assertThat(digestOfRestored(StateFile.read(replacement).detector())).isEqualTo(digest);
    store(Files.readAllBytes(replacement));
    assertThat(new StateFiles().find(data)).isEmpty();
  }

  @Test
  void corruptFile_isLeftToTheStore() throws IOException {
    byte[] intact = resource("2aa342c.detector");
    for (int at = 0; at < intact.length; at += 7) {
      byte[] flipped = intact.clone();
      flipped[at] ^= 0x10;
      for (byte[] corrupt : List.of(flipped, Arrays.copyOf(intact, at))) {
        store(corrupt);
        assertThat(new StateFiles().find(data)).as("at %d", at).isEmpty();
      }
    }
  }
}
