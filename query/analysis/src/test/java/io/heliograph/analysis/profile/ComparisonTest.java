package io.heliograph.analysis.profile;

import static io.heliograph.analysis.profile.SentProfiles.CPU;
import static io.heliograph.analysis.profile.SentProfiles.SECOND;
import static io.heliograph.analysis.profile.SentProfiles.TICK;
import static io.heliograph.analysis.profile.SentProfiles.at;
import static io.heliograph.analysis.profile.SentProfiles.changes;
import static io.heliograph.analysis.profile.SentProfiles.linked;
import static io.heliograph.analysis.profile.SentProfiles.resource;
import static io.heliograph.analysis.profile.SentProfiles.sample;
import static io.heliograph.analysis.profile.SentProfiles.selection;
import static io.heliograph.analysis.profile.SentProfiles.where;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Maps;
import io.heliograph.api.v1.GetProfileResponse;
import io.heliograph.api.v1.GetProfileResponse.Basis;
import io.heliograph.api.v1.ProfileSelection;
import io.heliograph.base.process.MemoryBudget;
import io.heliograph.base.profile.ProfileType;
import io.heliograph.base.profile.Sample;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.query.QueryFixture;
import io.heliograph.query.call.Call;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.search.TimeRange;
import io.opentelemetry.proto.resource.v1.Resource;
import io.opentelemetry.proto.trace.v1.Span;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Compares the second minute of a simulated service with its first. Each test has its own service.
 */
final class ComparisonTest {
  private static final String HANDLE = "java/lang/Thread.run;Server.handle;";
  private static final String RISK = HANDLE + "Risk.check;Risk.stressLoss";

  /** Milliseconds of CPU time per request, by stack. */
  private static final Map<String, Double> USUAL =
      Map.of(
          HANDLE + "Orders.parse;Codec.text",
          6.0,
          HANDLE + "Orders.parse",
          8.0,
          HANDLE + "Orders.reply;Codec.text",
          6.0,
          HANDLE + "Orders.reply;java/util/HashMap.get",
          4.0,
          HANDLE + "Book.insert;java/util/HashMap.get",
          4.0,
          HANDLE + "Book.insert",
          10.0,
          HANDLE + "Risk.check;java/util/HashMap.get",
          4.0,
          RISK,
          4.0,
          RISK + ";java/lang/Math.exp",
          2.0);

  private static SentProfiles sent;
  private static int services;

  private final String service = "service" + services++;
  private final SplittableRandom random = new SplittableRandom(1);

  @BeforeAll
  static void start(@TempDir Path directory) {
    sent = new SentProfiles(directory);
  }

  @AfterAll
  static void stop() {
    sent.close();
  }

  private static Map<String, Double> slower(String part, double factor) {
    return Maps.transformEntries(
        USUAL, (stack, millis) -> stack.contains(part) ? factor * millis : millis);
  }

  private static Map<String, Double> with(Map<String, Double> code, String stack, double millis) {
    Map<String, Double> all = new HashMap<>(code);
    all.put(stack, millis);
    return all;
  }

  private int poisson(double mean) {
    int count = 0;
    for (double time = random.nextExponential(); time < mean; time += random.nextExponential()) {
      count++;
    }
    return count;
  }

  /** Uploads every 10 s. A timer takes 5 % of a core, whatever the traffic. */
  private void profile(Resource process, int from, int to, int requests, Map<String, Double> code) {
    for (int start = from; start < to; start += 10) {
      List<Sample> samples =
          new ArrayList<>(
              List.of(sample("java/lang/Thread.run;Cache.refresh", TICK * poisson(50))));
      new TreeMap<>(code)
          .forEach((stack, millis) ->
              samples.add(sample(stack, TICK * poisson(millis * requests / (to - from)))));
      samples.removeIf(sample -> sample.value() == 0);
      sent.send(List.of(SentProfiles.profile(process, CPU, start, 10, samples)));
    }
  }

  private void run(int minute, int requests, Map<String, Double> code) {
    profile(resource(service), 60 * minute, 60 * minute + 60, requests, code);
    sent.sendRequests(resource(service), 60 * minute, 60 * minute + 60, requests);
  }

  private GetProfileResponse compare() {
    return sent.compare(selection(service, 60, 120), selection("", 0, 60));
  }

  private GetProfileResponse change(int requests, Map<String, Double> code) {
    run(0, 400, USUAL);
    run(1, requests, code);
    return compare();
  }

  @Test
  void aSlowerFunction_isNamedWithoutItsCallers() {
    GetProfileResponse response = change(400, slower("stressLoss", 3));

    assertThat(changes(response)).containsExactly("+Risk.stressLoss");
    assertThat(response.getFunctions(0).getName()).isEqualTo("Risk.stressLoss");
    assertThat(response.getSummary())
        .matches("Risk.stressLoss takes 1[789].* ms of CPU time per request, up from [56].* ms\\.");
    FunctionChanges changes =
        new FunctionChanges(
            sent.cluster.front().shards(),
            new Call(
                TenantScope.all(QueryFixture.TENANT),
                SearchBudget.unlimited(new MemoryBudget(1 << 30), () -> 0)),
            service,
            new TimeRange(at(60), at(120)),
            new TimeRange(at(0), at(60)));
    assertThat(changes.slower("wall")).isEmpty();
    assertThat(changes.slower("cpu").getFirst().value())
        .isEqualTo(response.getFunctions(0).getTotal() / 400);
  }

  @Test
  void timeInALibraryFunction_namesItsCaller() {
    assertThat(changes(change(400, slower("Math.exp", 5)))).containsExactly("+Risk.stressLoss");
  }

  @Test
  void aNewFunction_isNamed() {
    assertThat(changes(change(400, with(USUAL, HANDLE + "Audit.write;Codec.text", 3))))
        .containsExactly("+Audit.write");
  }

  @Test
  void aSlowerSharedCallee_isNamedInsteadOfItsCallers() {
    assertThat(changes(change(400, slower("Codec.text", 2)))).containsExactly("+Codec.text");
  }

  @Test
  void aLibraryFunctionThatIsSlowerForAllCallers_isNamed() {
    assertThat(changes(change(400, slower("HashMap", 3))))
        .containsExactly("+java/util/HashMap.get");
  }

  @Test
  void aSlowerMachine_blamesNoFunction() {
    GetProfileResponse response = change(400, slower("", 1.6));

    assertThat(changes(response)).isEmpty();
    assertThat(response.getSummary()).contains("no function stands out");
  }

  @Test
  void moreTraffic_blamesNoFunction_andDoesNotMakeATimerFaster() {
    GetProfileResponse response = change(1_200, USUAL);

    assertThat(changes(response)).isEmpty();
    assertThat(response.getCurrent().getDivisor()).isEqualTo(1_200);
    assertThat(response.getSummary()).startsWith("No function's CPU time per request has changed");
  }

  @Test
  void lessTraffic_doesNotBlameATimer() {
    assertThat(changes(change(100, USUAL))).isEmpty();
  }

  @Test
  void veryFewSamples_blameNoFunction() {
    sent.send(resource(service), CPU, 0, 60, sample(RISK, TICK), sample(HANDLE, 3 * TICK));
    sent.send(resource(service), CPU, 60, 60, sample(RISK, 8 * TICK), sample(HANDLE, 2 * TICK));

    assertThat(changes(compare())).isEmpty();
    assertThat(compare().getSummary())
        .startsWith("There are too few samples to compare: 10, and 4 in the baseline");
  }

  @Test
  void oneLongWait_isNoChange_butManyAre() {
    ProfileType waits = ProfileType.sum("mutex_duration", ProfileType.NANOSECONDS);
    for (int start = 0; start < 180; start += 10) {
      long update = start == 70 ? 300 : start >= 120 ? 500 : 2;
      sent.send(
          resource(service),
          waits,
          start,
          10,
          sample(
              "main.put;main.(*Book).Update;sync.(*Mutex).Unlock",
              update * TICK + random.nextLong(TICK)),
          sample("main.get;sync.(*Mutex).Unlock", 5 * TICK + random.nextLong(TICK)));
    }

    assertThat(changes(compare())).isEmpty();
    assertThat(changes(sent.compare(selection(service, 120, 180), selection("", 0, 60))))
        .containsExactly("+main.(*Book).Update");
  }

  @Test
  void requests_countOnlyForTheProfiledPodsAndTimes() {
    for (int pod = 0; pod < 8; pod++) {
      sent.sendRequests(
          resource(service, "k8s.pod.name", "p" + pod, "host.name", "node"),
          0,
          120,
          240 + 120 * pod);
    }
    profile(resource(service, "pod", "p0", "host.name", "node"), 0, 120, 240, USUAL);
    profile(resource(service, "pod", "p1", "host.name", "node"), 100, 120, 60, USUAL);

    GetProfileResponse response = compare();

    assertThat(response.getBaseline().getDivisor()).isEqualTo(120);
    assertThat(response.getCurrent().getDivisor()).isEqualTo(120 + 60);
    assertThat(changes(response)).isEmpty();
  }

  @Test
  void versionsThatRunSideBySide_eachGetTheirOwnRequests() {
    sent.sendRequests(resource(service, "service.version", "1"), 0, 60, 900);
    sent.sendRequests(resource(service, "service.version", "2"), 0, 60, 200);
    profile(resource(service, "service.version", "1"), 0, 60, 900, USUAL);
    profile(resource(service, "service.version", "2"), 0, 60, 200, slower("stressLoss", 4));

    GetProfileResponse response =
        sent.compare(
            selection(service, 0, 60).setFilter(where("service.version", "2")),
            ProfileSelection.newBuilder().setFilter(where("service.version", "1")));

    assertThat(List.of(response.getCurrent().getDivisor(), response.getBaseline().getDivisor()))
        .containsExactly(200.0, 900.0);
    assertThat(response.getSummary())
        .startsWith("Risk.stressLoss takes more CPU time per request, but not more per second");
  }

  @Test
  void samplesInSpans_areNeverBackgroundWork() {
    sent.sendRequests(resource(service), 0, 60, 800);
    sent.sendRequests(resource(service), 60, 120, 200);
    sent.send(
        resource(service), CPU, 0, 60, linked(RISK, 4 * SECOND, 1), linked(HANDLE, 20 * SECOND, 1));
    sent.send(
        resource(service), CPU, 60, 60, linked(RISK, 4 * SECOND, 2), linked(HANDLE, 5 * SECOND, 2));

    assertThat(changes(compare())).containsExactly("+Risk.stressLoss");
  }

  @Test
  void aFilterThatSpansLack_comparesPerSecond() {
    sent.sendRequests(resource(service), 0, 60, 500);
    profile(resource(service, "build", "old"), 0, 60, 400, USUAL);
    profile(resource(service, "build", "new"), 0, 60, 100, USUAL);

    GetProfileResponse response =
        sent.compare(
            selection(service, 0, 60).setFilter(where("build", "new")),
            ProfileSelection.newBuilder().setFilter(where("build", "old")));

    assertThat(response.getBasis()).isEqualTo(Basis.BASIS_SECOND);
    assertThat(response.getSummary())
        .endsWith("values are per second, because spans lack the attributes of the filter.");
  }

  @Test
  void sampledTraces_countWithTheirWeights() {
    run(0, 400, USUAL);
    profile(resource(service), 60, 120, 400, USUAL);
    sent.sendSpans(
        resource(service),
        IntStream.range(0, 100)
            .<Span.Builder>mapToObj(
                i -> sent.request("GET /", 60 + i / 2.0, 0.001).setTraceState("ot=th:c"))
            .toList());

    assertThat(compare().getCurrent().getDivisor()).isEqualTo(400);
  }

  @Test
  void withoutRequests_comparesPerSecond() {
    profile(resource(service), 0, 60, 400, USUAL);
    profile(resource(service), 90, 120, 200, slower("stressLoss", 4));

    GetProfileResponse response = compare();

    assertThat(List.of(response.getCurrent().getDivisor(), response.getBaseline().getDivisor()))
        .containsExactly(30.0, 60.0);
    assertThat(changes(response)).containsExactly("+Risk.stressLoss");
    assertThat(response.getSummary())
        .endsWith("values are per second, because no requests were traced.");
  }

  @Test
  void aBaselineWithoutProfiles_isNotZero() {
    run(1, 400, USUAL);

    assertThat(compare().hasBaseline()).isFalse();
    assertThat(compare().getSummary())
        .isEqualTo("The baseline has no cpu profiles, so nothing is compared.");
  }
}
