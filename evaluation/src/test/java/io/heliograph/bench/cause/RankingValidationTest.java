package io.heliograph.bench.cause;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.api.v1.RootCause;
import io.heliograph.api.v1.Suspect;
import io.heliograph.bench.result.Section;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RankingValidationTest {

  private static Suspect suspect(String name, String kind, double strength, double breadth) {
    Suspect.Builder suspect = Suspect.newBuilder().setService(name);
    suspect.addTermsBuilder().setName("strongest").setValue(strength);
    suspect.addTermsBuilder().setName(kind).setValue(strength);
    suspect.addTermsBuilder().setName("breadth").setValue(breadth);
    return suspect.build();
  }

  /** The hand-set weights put the slow service first, but the failing database is the cause. */
  private static RootCause misleadingTime() {
    return RootCause.newBuilder()
        .addSuspects(suspect("web", "self_time", 2.2, 1))
        .addSuspects(suspect("db:5432", "failure", 2, 1))
        .build();
  }

  private static double figure(List<Section> sections, String subject, String measure) {
    return sections.stream()
        .flatMap(section -> section.figures().stream())
        .filter(figure -> figure.subject().equals(subject) && figure.measure().equals(measure))
        .findFirst()
        .orElseThrow()
        .value();
  }

  private static List<Section> validate(Path directory, Map<String, String> causeBySystem)
      throws IOException {
    CaseFile file = CaseFile.create(directory, "cases");
    RootCause faint =
        RootCause.newBuilder().addSuspects(suspect("web", "self_time", 0.6, 0.1)).build();
    for (Map.Entry<String, String> system : causeBySystem.entrySet()) {
      for (int i = 0; i < 10; i++) {
        file.add(system.getKey(), "fault " + i, List.of(system.getValue()), misleadingTime());
        file.add(system.getKey(), "healthy " + i, List.of(), faint);
      }
    }
    return new RankingValidation(CaseFile.read(directory.resolve("cases.binpb"))).sections();
  }

  @Test
  void lessonThatSystemsShare_carriesOverToTheOneLeftOut(@TempDir Path directory)
      throws IOException {
    List<Section> sections = validate(directory, Map.of("a", "db", "b", "db"));

    assertThat(figure(sections, "hand-set: first", "all")).isZero();
    assertThat(figure(sections, "fitted: first", "all")).isEqualTo(20);
    assertThat(figure(sections, "fitted", "ranking: self_time")).isBetween(0.0, 0.4);
    assertThat(figure(sections, "healthy and strong", "all")).isZero();
  }

  @Test
  void systemThatIsLeftOut_doesNotTrainItsOwnModel(@TempDir Path directory) throws IOException {
    List<Section> sections = validate(directory, Map.of("a", "db", "b", "web"));

    assertThat(figure(sections, "hand-set: first", "all")).isEqualTo(10);
    assertThat(figure(sections, "fitted: first", "all")).isZero();
  }
}
