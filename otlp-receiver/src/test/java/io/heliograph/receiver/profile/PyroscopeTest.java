package io.heliograph.receiver.profile;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.heliograph.base.profile.Origin;
import io.heliograph.base.profile.Profile;
import io.heliograph.base.profile.ProfileType;
import io.heliograph.base.profile.wire.ProfileException;
import io.heliograph.wire.WireWriter;
import io.opentelemetry.proto.common.v1.InstrumentationScope;
import java.io.ByteArrayOutputStream;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class PyroscopeTest {
  static final String FORM = "multipart/form-data; boundary=b0undary";
  private static final long SECOND = 1_000_000_000L;
  private static final long START = 1_800_000_000L * SECOND;

  static byte[] form(Map<String, byte[]> parts) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    new TreeMap<>(parts)
        .forEach((name, content) -> {
          out.writeBytes(
              ("--b0undary\r\nContent-Disposition: form-data; filename=\"x\"; name=\""
                      + name
                      + "\"\r\n\r\n")
                  .getBytes(UTF_8));
          out.writeBytes(content);
          out.writeBytes("\r\n".getBytes(UTF_8));
        });
    out.writeBytes("--b0undary--\r\n".getBytes(UTF_8));
    return out.toByteArray();
  }

  static byte[] push(Map<String, String> labels, PprofFile file) {
    WireWriter out = new WireWriter().begin(PprofFile.message(1));
    new TreeMap<>(labels)
        .forEach((name, value) ->
            out.begin(PprofFile.message(1))
                .string(PprofFile.message(1), name)
                .string(PprofFile.message(2), value)
                .end());
    return out.begin(PprofFile.message(2))
        .bytes(PprofFile.message(1), Results.gzip(file.bytes()))
        .end()
        .end()
        .toByteArray();
  }

  private static PprofFile locks() {
    return new PprofFile("contentions/count", "delay/nanoseconds")
        .time(START + 11 * SECOND, 0)
        .sample("f", 2, 50);
  }

  private static List<Profile> ingest(Map<String, String> parameters, PprofFile file) {
    Map<String, String> all = new HashMap<>(Map.of("name", "app", "format", "pprof"));
    all.putAll(parameters);
    return Results.logged(Results.pyroscopeIngest(all, "application/octet-stream", file.bytes()));
  }

  private static List<Profile> ingestForm(String config) {
    byte[] body =
        form(
            Map.of(
                "profile",
                Results.gzip(locks().bytes()),
                "sample_type_config",
                config.getBytes(UTF_8)));
    return Results.pyroscopeIngest(
        Map.of("name", "app", "from", "1800000000", "until", "1800000010"), FORM, body);
  }

  @ParameterizedTest
  @ValueSource(strings = {"mutex", "block"})
  void mutexAndBlockProfiles_differOnlyInTheirRequest(String kind) {
    String config =
        "{'contentions':{'display-name':'KIND_count'},'delay':{'display-name':'KIND_duration'}}"
            .replace('\'', '"')
            .replace("KIND", kind);
    List<String> expected = List.of(kind + "_count/count f 2", kind + "_duration/nanoseconds f 50");

    assertThat(Results.lines(ingestForm(config))).isEqualTo(expected);
    assertThat(Results.lines(Results.pyroscopePush(push(Map.of("__name__", kind), locks()))))
        .isEqualTo(expected);
    byte[] ofOlderAlloy = push(Map.of("__name__", "godeltaprof_" + kind), locks());
    assertThat(Results.lines(Results.pyroscopePush(ofOlderAlloy))).isEqualTo(expected);
  }

  @Test
  void configuration_decidesTheAggregation() {
    assertThat(
            ingestForm(
                "{'contentions':{'aggregation':'average'},'delay':{'cumulative':true}}"
                    .replace('\'', '"')))
        .extracting(profile -> profile.type().aggregation())
        .containsExactly(ProfileType.Aggregation.AVERAGE, ProfileType.Aggregation.CUMULATIVE);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "000", "000000", "000000000"})
  void deltaWithoutADuration_getsTheIntervalOfTheUrl_inAnyUnit(String zeros) {
    Profile profile =
        ingest(Map.of("from", "1800000000" + zeros, "until", "1800000010" + zeros), locks())
            .getFirst();

    assertThat(profile.startUnixNanos()).isEqualTo(START);
    assertThat(profile.durationNanos()).isEqualTo(10 * SECOND);
    assertThat(profile.type().aggregation()).isEqualTo(ProfileType.Aggregation.SUM);
  }

  @Test
  void fileWhoseTimeIsItsEnd_startsAtTheTimeOfTheUrl() {
    PprofFile node =
        new PprofFile("wall/nanoseconds").time(START + 10 * SECOND, 10 * SECOND).sample("f", 1);

    assertThat(
            ingest(Map.of("from", "1800000000", "until", "1800000010"), node)
                .getFirst()
                .startUnixNanos())
        .isEqualTo(START);
    assertThat(ingest(Map.of(), node).getFirst().startUnixNanos()).isEqualTo(START + 10 * SECOND);
  }

  @ParameterizedTest
  @CsvSource({"pod, a, SUM", "__delta__, false, SUM", "__delta__, true, CUMULATIVE"})
  void pushedCounters_areDeltas_unlessTheServerIsAskedToSubtract(
      String label, String value, ProfileType.Aggregation expected) {
    assertThat(
            Results.pyroscopePush(push(Map.of(label, value), locks()))
                .getFirst()
                .type()
                .aggregation())
        .isEqualTo(expected);
  }

  @Test
  void labelsWithoutDots_getTheNamesOfOpenTelemetry_unlessThoseAreSentToo() {
    String name =
        "app{service_name=api,service_namespace=shop,deployment_environment_name=test,"
            + "service_version=old,service.version=1.1,__session_id__=77}";

    Origin origin = ingest(Map.of("name", name), locks()).getFirst().origin();

    assertThat(Results.texts(origin.resource()))
        .isEqualTo(
            Map.of(
                "service.name", "api",
                "service.namespace", "shop",
                "deployment.environment.name", "test",
                "service.version", "1.1",
                "pyroscope.session.id", "77"));
  }

  @Test
  void labels_becomeTheResourceAndTheScope() {
    Origin origin =
        ingest(
                Map.of(
                    "name",
                    "quotes{__delta__=true,otel.scope.name=pyspy,otel.scope.version=1.4,pod=q-0,vm=Java, 25}"),
                locks())
            .getFirst()
            .origin();
    Map<String, String> labels =
        Map.of(
            "__name__",
            "x",
            "service_name",
            "quotes",
            "otel.scope.name",
            "pyspy",
            "otel.scope.version",
            "1.4",
            "pod",
            "q-0",
            "vm",
            "Java, 25");

    assertThat(Results.texts(origin.resource()))
        .isEqualTo(Map.of("service.name", "quotes", "pod", "q-0", "vm", "Java, 25"));
    assertThat(Results.scope(origin))
        .isEqualTo(InstrumentationScope.newBuilder().setName("pyspy").setVersion("1.4").build());
    assertThat(Results.pyroscopePush(push(labels, locks())).getFirst().origin()).isEqualTo(origin);
  }

  @ParameterizedTest
  @CsvSource({
    "format, folded, expected: pprof or jfr",
    "format, '', expected: pprof or jfr",
    "name, '', expected: SERVICE",
    "name, app{a=b, expected: SERVICE",
    "from, now-1h, expected: a Unix time",
    "from, 1900000000, until is before from",
    "from, 99999999999, too large"
  })
  void invalidParameters_areNamed(String name, String value, String problem) {
    assertThatThrownBy(() -> ingest(Map.of(name, value, "until", "1800000000"), locks()))
        .isInstanceOf(ProfileException.class)
        .hasMessageContaining(problem);
  }

  @Test
  void invalidForms_sayWhatIsWrong() {
    Map<String, String> parameters = Map.of("name", "app");
    byte[] body = form(Map.of("other", new byte[0]));

    assertThatThrownBy(() -> Results.pyroscopeIngest(parameters, FORM, body))
        .hasMessageContaining("no part named profile");
    assertThatThrownBy(
            () -> Results.pyroscopeIngest(parameters, FORM, Arrays.copyOf(body, body.length - 9)))
        .hasMessageContaining("truncated");
    assertThatThrownBy(() -> Results.pyroscopeIngest(parameters, "multipart/form-data", body))
        .hasMessageContaining("no boundary");
    assertThatThrownBy(() -> ingestForm("{")).hasMessageContaining("not JSON");
  }
}
