package io.heliograph.analysis.clock;

import static io.heliograph.analysis.clock.SimulatedCalls.MICROSECOND;
import static io.heliograph.analysis.clock.SimulatedCalls.MILLISECOND;
import static io.heliograph.analysis.clock.SimulatedCalls.SECOND;
import static io.heliograph.analysis.clock.SimulatedCalls.list;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.heliograph.analysis.AnalysisFixture;
import io.heliograph.analysis.clock.SimulatedCalls.Shape;
import io.heliograph.analysis.clock.SimulatedHost.Sdk;
import io.heliograph.api.v1.Accuracy;
import io.heliograph.api.v1.ClockOffset;
import io.heliograph.api.v1.ClockOffset.State;
import io.heliograph.api.v1.ClockWindow;
import io.heliograph.api.v1.ListClockOffsetsRequest;
import io.heliograph.api.v1.ListClockOffsetsResponse;
import io.heliograph.base.process.MemoryBudget;
import io.heliograph.base.tenant.TenantScope;
import io.heliograph.query.QueryFixture;
import io.heliograph.query.ShardedFixture;
import io.heliograph.query.call.Call;
import io.heliograph.storage.budget.SearchBudget;
import io.heliograph.storage.search.TimeRange;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.LongUnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ClockApiTest {

  private static final int SECONDS = 300;
  private static final SimulatedHost A = SimulatedHost.of("a", 0);

  private final SimulatedCalls calls = new SimulatedCalls(new SplittableRandom(1));
  private ShardedFixture server;

  @BeforeEach
  void open(@TempDir Path directory) {
    server = AnalysisFixture.cluster(directory, 1);
    server.advance(Duration.ofSeconds(SECONDS));
  }

  @AfterEach
  void close() {
    server.close();
  }

  private static ListClockOffsetsRequest.Builder request() {
    return SimulatedCalls.request(0, SECONDS * SECOND);
  }

  private ClockOffset between(String host, String peer) {
    return list(server, request().setHost(host).setPeer(peer).setWithWindows(true)).getOffsets(0);
  }

  private void call(String name, LongUnaryOperator offset, int count) {
    calls.add(A, SimulatedHost.of(name, Sdk.NANOSECONDS, offset), count, SECONDS, Shape.REQUEST);
  }

  @Test
  @Tag("slow")
  void rangeWithManySpans_isReadFromTheSample_whoseBoundStillHolds(@TempDir Path directory) {
    server.close();
    server = new ShardedFixture(directory, 2, AnalysisFixture.SAMPLING);
    server.advance(Duration.ofSeconds(SECONDS));
    call("b", _ -> -2 * MILLISECOND, 6_000);
    calls.sendTo(server);
    server.checkpoint();
    server.tick();
    server.forEachServer(AnalysisFixture::rollUp);

    HostClocks sampled = read(3_000);
    ClockOffset offset = sampled.withWindows("a", "b");
    assertThat(sampled.isSampled()).isTrue();
    assertThat(sampled.warnings()).isEmpty();
    assertThat(offset.getCallCount()).isBetween(100L, 4_500L);
    assertThat(offset.getState()).isEqualTo(ClockOffset.State.STATE_DISAGREE);
    assertThat(-2 * MILLISECOND).isBetween(offset.getMinNanos(), offset.getMaxNanos());

    var small = list(server, request().setAccuracy(Accuracy.ACCURACY_ESTIMATE));
    assertThat(small.getStatistics().hasEstimate()).isFalse();
    assertThat(small.getOffsets(0).getCallCount()).isEqualTo(6_000);
  }

  private HostClocks read(long spansMax) {
    var times = request().getRange();
    var range = new TimeRange(times.getStartUnixNano(), times.getEndUnixNano());
    try (SearchBudget budget = SearchBudget.unlimited(new MemoryBudget(1 << 28), () -> 0)) {
      return new ClockOffsets(server.front().shards(), server.front().clock)
          .read(
              new Call(TenantScope.all(QueryFixture.TENANT), budget),
              new CallScan.Request(range, 10 * SECOND, "", List.of(), spansMax));
    }
  }

  @Test
  void list_hasTheWorstPairFirst_withATightBoundAndATrace() {
    call("b", _ -> 0, 100);
    call("c", _ -> -2 * MILLISECOND, 100);
    call("an-hour-ahead", _ -> 3_600 * SECOND, 100);
    calls.add(A, SimulatedHost.of("b", 0), 100 * SECOND, Shape.OUTLIER);
    calls.sendTo(server);

    ListClockOffsetsResponse all = list(server, request());
    assertThat(all.getOffsetsList())
        .extracting(one -> one.getPeer() + " " + one.getState())
        .containsExactly("an-hour-ahead STATE_DISAGREE", "c STATE_DISAGREE", "b STATE_CONSISTENT");
    ClockOffset behind = all.getOffsets(1);
    assertThat(behind.getMinNanos()).isBetween(-2_300 * MICROSECOND, -2 * MILLISECOND);
    assertThat(behind.getMaxNanos()).isBetween(-2 * MILLISECOND, -1_900 * MICROSECOND);
    assertThat(behind.getTraceId()).hasSize(32);
    assertThat(behind.getCallCount()).isEqualTo(100);
    assertThat(list(server, request().setHost("c")).getOffsetsList())
        .extracting(ClockOffset::getMinNanos)
        .containsExactly(-behind.getMaxNanos());
  }

  @Test
  void changingClock_isBoundedThroughout_orHasNoNumber() {
    call("drifts", time -> time / 10_000, 1_000);
    call("steps", time -> time < 155 * SECOND ? 0 : 5 * MILLISECOND, 1_000);
    call("flaps", time -> time / SECOND % 2 == 0 ? 0 : 5 * MILLISECOND, 1_000);
    call("far-and-sparse", time -> SECOND / 20 + time / 10_000, 30);
    calls.sendTo(server);

    ClockOffset drifts = between("a", "drifts");
    assertThat(drifts.getMinNanos()).isBetween(-3 * MILLISECOND, 0L);
    assertThat(drifts.getMaxNanos()).isBetween(30 * MILLISECOND, 33 * MILLISECOND);
    ClockOffset steps = between("a", "steps");
    assertThat(steps.getChanged()).isTrue();
    assertThat(steps.getMinNanos()).isBetween(-MILLISECOND, 0L);
    assertThat(steps.getMaxNanos()).isBetween(5 * MILLISECOND, 6 * MILLISECOND);
    assertThat(steps.getWindowsList()).filteredOn(ClockWindow::getContradictory).hasSize(1);
    ClockOffset flaps = between("a", "flaps");
    assertThat(flaps.getState()).isEqualTo(State.STATE_CONTRADICTORY);
    assertThat(flaps.hasMinNanos() || flaps.hasMaxNanos()).isFalse();
    assertThat(flaps.getSummary()).startsWith("No offset fits the calls from 2026-10-01T12:00:00Z");
    ClockOffset far = between("a", "far-and-sparse");
    assertThat(far.getState()).isEqualTo(State.STATE_DISAGREE);
    assertThat(far.getBoundText()).isEmpty();
  }

  @Test
  void serverThatEndsLate_isOnlySuspected() {
    calls.add(A, SimulatedHost.of("b", 0), 100, SECONDS, Shape.WORK_AFTER_RESPONSE);
    calls.sendTo(server);

    assertThat(between("b", "a").getState()).isEqualTo(State.STATE_SUSPECTED);
    assertThat(between("b", "a").getSummary()).contains("Server spans on b end about");
  }

  @Test
  void messages_giveOneLimit_andARingGivesBoth() {
    SimulatedHost b = SimulatedHost.of("b", 10 * MILLISECOND);
    SimulatedHost c = SimulatedHost.of("c", 0);
    calls.add(A, b, 50, SECONDS, Shape.MESSAGE);
    calls.add(b, c, 50, SECONDS, Shape.MESSAGE);
    calls.add(c, A, 50, SECONDS, Shape.POLL);
    calls.add(SimulatedHost.of("x", 0), SimulatedHost.of("y", 0), 1, SECONDS, Shape.MESSAGE);
    calls.sendTo(server);

    assertThat(between("x", "y").getBoundText()).startsWith("at most +");
    assertThat(between("a", "x").getState()).isEqualTo(State.STATE_UNKNOWN);
    ClockOffset ring = between("a", "b");
    assertThat(ring.getViaList()).containsExactly("c");
    assertThat(ring.getMinNanos()).isBetween(9 * MILLISECOND, 10 * MILLISECOND);
    assertThat(ring.getMaxNanos()).isBetween(10 * MILLISECOND, 11 * MILLISECOND);
  }

  @Test
  void hosts_areIdentifiedAsInTheHostList() {
    SimulatedHost web = A.with("k8s.pod.name", "web-0", "k8s.node.name", "node-1.example.com");
    calls.add(web, A.with("host.name", "NODE-1"), 1, SECONDS, Shape.REQUEST);
    calls.add(web, A.with("host.name", "web-0"), 1, SECONDS, Shape.REQUEST);
    calls.add(web, A, 2, SECONDS, Shape.REQUEST);
    calls.add(A, A.with("host.name", "node-1"), 3, SECONDS, Shape.REQUEST);
    calls.add(web, A.with(), 4, SECONDS, Shape.REQUEST);
    calls.sendTo(server);

    ListClockOffsetsResponse all = list(server, request());
    assertThat(all.getOffsetsList())
        .extracting(one -> one.getHost() + " " + one.getPeer() + " " + one.getCallCount())
        .containsExactly("a node-1.example.com 5");
    assertThat(all.getCallsWithoutHost()).isEqualTo(4);
    assertThat(between("web-0", "Node-1").getState()).isEqualTo(State.STATE_SAME_HOST);
    assertThat(between("web-0", "z").getSummary()).isEqualTo("No host is known for 'z'.");
    assertThat(list(server, request().setEnvironment("test")).getOffsetsList()).isEmpty();
    assertThatThrownBy(() -> list(server, request().setPeer("a"))).hasMessageContaining("host");
    assertThatThrownBy(() -> list(server, request().setStepNanos(1)))
        .hasMessageContaining("step_nanos");
  }

  @Test
  void boundText_isRoundedOutward() {
    assertThat(new Bound(-12_341, 999_001).text()).isEqualTo("-12.4 µs to +1 ms");
    assertThat(new Bound(0, 3_600 * SECOND + 1).text()).isEqualTo("0 ns to +3610 s");
    assertThat(new Bound(1_239_999, Bound.OPEN).text()).isEqualTo("at least +1.23 ms");
  }
}
