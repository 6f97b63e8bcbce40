package io.heliograph.upgrade.detection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.google.common.hash.Hashing;
import com.google.common.io.Resources;
import io.heliograph.alertingruntime.detection.scoring.StateFile;
import io.heliograph.detection.DetectorSettings;
import io.heliograph.detection.Incident;
import io.heliograph.detection.Operation;
import io.heliograph.detection.ServiceHealth;
import io.heliograph.detection.Step.Counts;
import io.heliograph.detection.detector.Detector;
import io.heliograph.upgrade.Conversion.Step;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Release 3e5e425 read versions 1 to 9 itself. Each digest is that of the state that it wrote after
 * reading one, converted from version 10.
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
    "v2.state, 503fae8e7ee22619",
    "v3.state, 31fc2efa9ba48dbc",
    "v4.state, 835ca74cfdf6f51f",
    "v5.state, 835ca74cfdf6f51f",
    "v6.state, 835ca74cfdf6f51f",
    "v7.state, f6e05d751b1032ad",
    "v8.state, 855ac8ff480ab9af",
    "v9.state, d0f48cf902175be4",
    "v10.state, d0f48cf902175be4"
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
    "2aa342c.detector, b402bdd3759a98dd",
    "064b7a6.detector, fed9f81bc9593290",
    "6fe9f85.detector, af56e1349ac86d69",
    "3e5e425.detector, 394d58dc70c5828d"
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

  /** The state has a day of one service with 5 calls per second. */
  @Test
  void baselineOfTheLastRelease_scoresTheSumOfItsEnvironments_untilItIsRetrained()
      throws IOException {
    Detector detector =
        Detector.decode(DetectorSettings.STANDARD, DetectorStates.converted(resource("v10.state")));
    Operation buy = new Operation("shop", "buy", "SPAN_KIND_SERVER");
    List<Counts> counts =
        List.of(
            new Counts(buy.in("prod"), 15, 0, 15 * Math.log(20)),
            new Counts(buy.in("staging"), 40, 0, 40 * Math.log(20)));
    assertThat(detector.servicesToSeparate()).isEmpty();

    for (int i = 0; i < 180; i++) {
      assertThat(step(detector, counts)).isEmpty();
    }

    assertThat(detector.health()).map(ServiceHealth::trainingEndUnixSeconds).containsExactly(0L);
    assertThat(detector.servicesToSeparate()).containsExactly("shop");
  }

  /** The spans are like those of that day, but each now has the weight of its root. */
  @ParameterizedTest
  @ValueSource(doubles = {3.3, 10, 1000})
  void baselineOfTheLastRelease_opensNoIncidentForInheritedWeights(double weight)
      throws IOException {
    Detector detector =
        Detector.decode(DetectorSettings.STANDARD, DetectorStates.converted(resource("v10.state")));
    Operation buy = new Operation("shop", "buy", "SPAN_KIND_SERVER");
    SplittableRandom random = new SplittableRandom(1);

    for (int i = 0; i < 720; i++) {
      long spans = Math.round(55 + 7 * random.nextGaussian());
      long errors = random.doubles(spans).filter(chance -> chance < 0.005).count();
      double mean = Math.log(20) + 0.5 * random.nextGaussian() / Math.sqrt((double) spans);
      long calls = Math.round(weight * (double) spans);
      Counts counts =
          new Counts(buy, calls, Math.round(weight * (double) errors), (double) calls * mean);
      assertThat(step(detector, List.of(counts.withWeight(weight)))).as("step %d", i).isEmpty();
    }
  }

  private static List<Incident> step(Detector detector, List<Counts> counts) {
    long next = detector.unixSeconds() + io.heliograph.detection.Step.SECONDS;
    return detector.step(new io.heliograph.detection.Step(next, counts, List.of(), List.of()));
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
