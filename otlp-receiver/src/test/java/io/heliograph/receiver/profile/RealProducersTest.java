package io.heliograph.receiver.profile;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import com.google.common.base.Splitter;
import io.heliograph.base.profile.Frame;
import io.heliograph.base.profile.Profile;
import io.heliograph.base.profile.ProfileType;
import io.heliograph.base.profile.RequestEncoder;
import io.heliograph.base.profile.Sample;
import io.heliograph.testkit.ThirdPartyData;
import io.opentelemetry.proto.trace.v1.TracesData;
import java.io.IOException;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import jdk.jfr.consumer.RecordedEvent;
import jdk.jfr.consumer.RecordingFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Requests and files of real profilers. The expected figures come from {@code go tool pprof},
 * {@code jfr} and other tools; the data set's README names them.
 */
final class RealProducersTest {
  private static final long MILLIS = 1_000_000;
  private static final String STRESS_LOSS = "shop/Gateway$Risk.stressLoss";

  private static Path data(String path) {
    return ThirdPartyData.resolve("data/profiles/" + path);
  }

  /** The profiles of a folder's requests, after the log. */
  private static List<Profile> requests(String folder) throws IOException {
    List<Profile> profiles = new ArrayList<>();
    JsonMapper json = JsonMapper.shared();
    for (String line : Files.readAllLines(data(folder + "/requests.jsonl"))) {
      JsonNode request = json.readTree(line);
      URI uri = URI.create(request.path("path").asString());
      byte[] body = Files.readAllBytes(data(folder + "/" + request.path("file").asString()));
      if (uri.getPath().equals("/ingest")) {
        Map<String, String> parameters =
            new HashMap<>(Splitter.on('&').withKeyValueSeparator('=').split(uri.getRawQuery()));
        parameters.replaceAll((_, value) -> URLDecoder.decode(value, UTF_8));
        JsonNode headers = request.path("headers");
        String contentType =
            headers.path("Content-Type").asString(headers.path("content-type").asString());
        profiles.addAll(Results.logged(Results.pyroscopeIngest(parameters, contentType, body)));
      } else if (uri.getPath().endsWith("/Push")) {
        profiles.addAll(Results.logged(Results.pyroscopePush(new Translation().unpack(body))));
      }
    }
    return profiles;
  }

  private static List<Profile> javaFiles(String version, String suffix) throws IOException {
    List<Profile> profiles = new ArrayList<>();
    for (int i = 1; i <= 3; i++) {
      byte[] file = Files.readAllBytes(data("java/" + version + "/" + i + suffix));
      profiles.addAll(
          Results.logged(
              suffix.equals(".jfr")
                  ? ProfileInputs.jfr(file, "gateway")
                  : ProfileInputs.otlp(file, "gateway")));
    }
    return profiles;
  }

  @ParameterizedTest
  @CsvSource({"baseline, 883, 52, 33", "regression, 1008, 151, 22"})
  void asyncProfiler_hasTheSameFunctionsInJfrAndConvertedOtlp(
      String version, long samples, long stressLoss, long stub) throws IOException {
    List<Profile> jfr = javaFiles(version, ".jfr");

    assertThat(Results.total(jfr, "cpu")).isEqualTo(samples * 10 * MILLIS);
    assertThat(Results.top(jfr, "cpu")).isEqualTo(entry(STRESS_LOSS, stressLoss * 10 * MILLIS));
    assertThat(Results.self(jfr, "cpu")).containsEntry("vtable stub", stub * 10 * MILLIS);
    assertThat(Results.lines(javaFiles(version, ".converted.otlp")))
        .containsExactlyInAnyOrderElementsOf(Results.lines(jfr));
  }

  @ParameterizedTest
  @CsvSource({"baseline, 8904062277, 530439455", "regression, 10113063737, 1501393204"})
  void asyncProfiler_otlp(String version, long total, long stressLoss) throws IOException {
    List<Profile> profiles = javaFiles(version, ".otlp");

    assertThat(Results.total(profiles, "cpu")).isEqualTo(total);
    assertThat(Results.top(profiles, "cpu")).isEqualTo(entry(STRESS_LOSS, stressLoss));
    assertThat(Results.lines(profiles))
        .anyMatch(line -> line.contains("$$Lambda."))
        .noneMatch(line -> line.contains(".0x"));
  }

  @Test
  void pyroscopeJava() throws IOException {
    List<Profile> profiles = requests("java-pyroscope");

    assertThat(Results.total(profiles, "cpu")).isEqualTo(599 * 10 * MILLIS);
    assertThat(Results.top(profiles, "cpu")).isEqualTo(entry(STRESS_LOSS, 27 * 10 * MILLIS));
    assertThat(Results.samples(profiles, "alloc_space")).hasSize(818);
    assertThat(Results.total(profiles, "mutex_count")).isEqualTo(131);
    List<Long> links = links(profiles);
    assertThat(links).hasSize(345);
    // One of them has no trace ID, which a link does not need.
    assertThat(links).isSubsetOf(spanIds("java-pyroscope"));
    assertThat(new String(RequestEncoder.encode(profiles), ISO_8859_1))
        .contains("POST /orders")
        .doesNotContain("java.class.path", "-javaagent", "sun.java.command");
  }

  @ParameterizedTest
  @CsvSource({
    "baseline, 8030, 1440, 260316.61, 16545.34, 12396202.83, 600038609, 588",
    "regression, 7820, 1450, 4466457.68, 4383625.24, 20634049.85, 503244324, 576"
  })
  void pyroscopeGo(
      String version,
      long cpu,
      long preempt,
      double mutex,
      double update,
      double block,
      long allocated,
      long linked)
      throws IOException {
    List<Profile> profiles = requests("go/" + version);

    assertThat(Results.total(profiles, "cpu")).isEqualTo(cpu * MILLIS);
    assertThat(Results.top(profiles, "cpu"))
        .isEqualTo(entry("runtime.asyncPreempt", preempt * MILLIS));
    assertMillis(Results.total(profiles, "mutex_duration"), mutex);
    assertMillis(Results.total(profiles, "block_duration"), block);
    assertMillis(
        Results.samples(profiles, "mutex_duration").stream()
            .filter(sample ->
                sample.stack().frames().reversed().stream()
                    .map(Frame::function)
                    .filter(name -> name.startsWith("main."))
                    .findFirst()
                    .equals(Optional.of("main.(*Book).Update")))
            .mapToLong(Sample::value)
            .sum(),
        update);
    assertThat(Results.total(profiles, "alloc_space")).isEqualTo(allocated);
    Set<Long> spans = spanIds("go/" + version);
    assertThat(
            Results.samples(profiles, "cpu").stream()
                .filter(sample -> spans.contains(sample.spanId()))
                .mapToLong(Sample::value)
                .sum())
        .isEqualTo(linked * 10 * MILLIS);
    assertThat(profiles)
        .allMatch(profile ->
            profile.durationNanos() > 0
                && profile.type().aggregation() != ProfileType.Aggregation.CUMULATIVE);
  }

  /**
   * This process used 1.7 s of CPU. The agent also counts waits for a core, and only its scope
   * tells a reader so.
   */
  @Test
  void pyroscopePython() throws IOException {
    List<Profile> profiles = requests("python");

    assertThat(Results.total(profiles, "cpu")).isEqualTo(17_580 * MILLIS);
    assertThat(Results.top(profiles, "cpu"))
        .isEqualTo(entry("discount.<locals>.<genexpr>", 6_930 * MILLIS));
    assertThat(Results.total(profiles, "alloc_space")).isEqualTo(331_641_388);
    assertThat(Results.top(profiles, "alloc_space").getValue()).isEqualTo(204_656_310);
    assertThat(links(profiles)).isNotEmpty();
    assertThat(profiles)
        .allMatch(profile ->
            Results.scope(profile.origin()).getName().equals("com.grafana.pyroscope/python")
                && profile.type().aggregation() != ProfileType.Aggregation.CUMULATIVE);
  }

  @Test
  void pyroscopeNode() throws IOException {
    List<Profile> profiles = requests("node");

    assertThat(Results.total(profiles, "wall")).isEqualTo(6_980 * MILLIS);
    assertThat(Results.top(profiles, "wall")).isEqualTo(entry("./app.js:render", 2_540 * MILLIS));
    assertThat(profiles.getFirst().startUnixNanos()).isEqualTo(1_799_080_335_000L * MILLIS);
    assertThat(profiles)
        .filteredOn(profile ->
            profile
                .type()
                .equals(new ProfileType("inuse_space", "bytes", ProfileType.Aggregation.AVERAGE)))
        .extracting(profile -> Results.total(List.of(profile), "inuse_space"))
        .containsExactly(20_861_425L, 21_414_384L);
    assertThat(Results.top(profiles, "inuse_space").getKey())
        .isEqualTo("./app.js:(anonymous:C#49)");
  }

  @ParameterizedTest
  @CsvSource({"1, 600038691", "2, 613621534"})
  void scrapedGoHeap_isCumulative(int scrape, long allocated) throws IOException {
    List<Profile> profiles =
        Results.logged(
            ProfileInputs.pprof(
                Files.readAllBytes(data("files/go-heap-" + scrape + ".pb.gz")), "quotes"));

    assertThat(Results.total(profiles, "alloc_space")).isEqualTo(allocated);
    assertThat(Results.top(profiles, "alloc_space").getKey())
        .isEqualTo("encoding/json.(*Decoder).refill");
    assertThat(profiles)
        .extracting(Profile::type)
        .contains(new ProfileType("alloc_space", "bytes", ProfileType.Aggregation.CUMULATIVE));
  }

  @Test
  void recorderOfTheJdk_agreesWithTheJdksParser() throws IOException {
    Path file = data("files/jdk.jfr");
    List<Profile> profiles = Results.logged(ProfileInputs.jfr(Files.readAllBytes(file), "gateway"));
    List<RecordedEvent> events = RecordingFile.readAllEvents(file);

    assertThat(Results.total(profiles, "samples")).isEqualTo(518);
    assertThat(Results.top(profiles, "samples"))
        .isEqualTo(entry("sun/net/httpserver/FixedLengthOutputStream.close", 132L));
    assertThat(Results.total(profiles, "mutex_count")).isEqualTo(128);
    assertThat(values(profiles, "cpu"))
        .hasSize(228)
        .containsExactlyInAnyOrderElementsOf(
            values(
                events,
                "jdk.CPUTimeSample",
                event -> event.getDuration("samplingPeriod").toNanos()));
    assertThat(values(profiles, "alloc_space"))
        .hasSize(208)
        .containsExactlyInAnyOrderElementsOf(
            values(events, "jdk.ObjectAllocationSample", event -> event.getLong("weight")));
    assertThat(Results.samples(profiles, "samples"))
        .extracting(sample -> sample.unixNanos() / MILLIS)
        .containsExactlyInAnyOrderElementsOf(
            values(events, "jdk.ExecutionSample", event -> event.getStartTime().toEpochMilli()));
    assertThat(Results.lines(profiles)).noneMatch(line -> line.contains("0x0"));
  }

  private static List<Long> values(List<Profile> profiles, String type) {
    return Results.samples(profiles, type).stream().map(Sample::value).toList();
  }

  private static List<Long> values(
      List<RecordedEvent> events, String type, Function<RecordedEvent, Long> value) {
    return events.stream()
        .filter(event -> event.getEventType().getName().equals(type))
        .map(value)
        .toList();
  }

  /** pprof prints hundredths of a millisecond. */
  private static void assertMillis(long nanos, double millis) {
    assertThat(Math.round((double) nanos / 1e4)).isEqualTo(Math.round(millis * 100));
  }

  private static List<Long> links(List<Profile> profiles) {
    return Results.samples(profiles, "cpu").stream()
        .map(Sample::spanId)
        .filter(id -> id != 0)
        .toList();
  }

  private static Set<Long> spanIds(String folder) throws IOException {
    Set<Long> ids = new HashSet<>();
    try (Stream<Path> files = Files.list(data(folder))) {
      for (Path file : files.filter(each -> each.toString().endsWith("-spans.bin")).toList()) {
        TracesData.parseFrom(new Translation().unpack(Files.readAllBytes(file)))
            .getResourceSpansList()
            .stream()
            .flatMap(resource -> resource.getScopeSpansList().stream())
            .flatMap(scope -> scope.getSpansList().stream())
            .forEach(span -> ids.add(ByteBuffer.wrap(span.getSpanId().toByteArray()).getLong()));
      }
    }
    return ids;
  }
}
