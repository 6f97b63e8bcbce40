package io.heliograph.analysis.clock;

import static io.heliograph.analysis.clock.SimulatedCalls.MICROSECOND;
import static io.heliograph.analysis.clock.SimulatedCalls.MILLISECOND;
import static io.heliograph.analysis.clock.SimulatedCalls.SECOND;
import static io.heliograph.analysis.clock.SimulatedCalls.list;
import static io.heliograph.analysis.clock.SimulatedCalls.request;
import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.analysis.AnalysisFixture;
import io.heliograph.analysis.clock.SimulatedCalls.Shape;
import io.heliograph.analysis.clock.SimulatedHost.Sdk;
import io.heliograph.api.v1.ClockOffset;
import io.heliograph.api.v1.ClockOffset.State;
import io.heliograph.api.v1.ListClockOffsetsRequest;
import io.heliograph.query.ShardedFixture;
import io.heliograph.testkit.Rounds;
import io.heliograph.testkit.Seeds;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.SplittableRandom;
import java.util.function.LongUnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The bound contains an injected offset at all times, and is the same on one and three shards. */
class ClockOffsetsRandomizedTest {

  private static final int HOSTS = 5;
  private static final long LENGTH = 300 * SECOND;
  private static final List<Sdk> SDKS = List.of(Sdk.values());
  private static final List<Shape> REQUESTS =
      List.of(
          Shape.REQUEST, Shape.WORK_AFTER_RESPONSE, Shape.TIMEOUT, Shape.CANCELLED, Shape.STREAM);

  private final SplittableRandom random = Seeds.random("ClockOffsetsRandomizedTest");
  private int pairs;
  private int twoSided;
  private int disagreeing;

  @Test
  @Tag("slow")
  void bound_containsTheInjectedOffset_onOneAndThreeShards(@TempDir Path directory) {
    try (ShardedFixture one = AnalysisFixture.cluster(directory.resolve("one"), 1);
        ShardedFixture three = AnalysisFixture.cluster(directory.resolve("three"), 3)) {
      List<ShardedFixture> clusters = List.of(one, three);
      for (int round = 0; round < Rounds.of(5, 100); round++) {
        long start = 2L * round * LENGTH;
        clusters.forEach(cluster -> cluster.advance(Duration.ofNanos(2 * LENGTH)));
        List<SimulatedHost> hosts =
            IntStream.range(0, HOSTS).mapToObj(i -> host(i, start)).toList();
        SimulatedCalls calls = new SimulatedCalls(random);
        for (int i = 1; i < HOSTS; i++) {
          connect(calls, hosts.get(random.nextInt(i)), hosts.get(i), start);
        }
        clusters.forEach(calls::sendTo);
        ListClockOffsetsRequest.Builder all = request(start, start + LENGTH).setWithWindows(true);
        assertThat(list(three, all).getOffsetsList())
            .hasSize(HOSTS - 1)
            .isEqualTo(list(one, all).getOffsetsList());
        for (int i = 0; i < HOSTS; i++) {
          for (SimulatedHost peer : hosts.subList(0, i)) {
            SimulatedHost host = hosts.get(i);
            all.setHost(host.name()).setPeer(peer.name());
            check(list(clusters.get(i % 2), all).getOffsets(0), host, peer, start);
          }
        }
      }
    }
    assertThat(twoSided).isGreaterThan(pairs / 3);
    assertThat(disagreeing).isGreaterThan(pairs / 5);
  }

  private SimulatedHost host(int number, long start) {
    long offset = random.nextLong(-50, 50) * (random.nextBoolean() ? MILLISECOND : MICROSECOND);
    long partsPerMillion = random.nextLong(-50, 50);
    long stepTime = start + random.nextLong(LENGTH / 4, 3 * LENGTH / 4);
    LongUnaryOperator clock =
        switch (random.nextInt(5)) {
          case 0, 1 -> _ -> 0;
          case 2 -> _ -> offset;
          case 3 -> time -> offset + (time - start) * partsPerMillion / 1_000_000;
          default -> time -> time < stepTime ? 0 : offset;
        };
    Sdk sdk = SDKS.get(Math.max(0, random.nextInt(-2, SDKS.size())));
    return SimulatedHost.of("host-" + number, sdk, clock);
  }

  private void connect(SimulatedCalls calls, SimulatedHost one, SimulatedHost other, long start) {
    boolean isMutual = random.nextBoolean();
    boolean isMessaging = random.nextInt(4) == 0;
    int count = random.nextInt(400, 1_200);
    for (int i = 0; i < count; i++) {
      Shape shape =
          isMessaging
              ? (random.nextBoolean() ? Shape.MESSAGE : Shape.POLL)
              : REQUESTS.get(Math.max(0, random.nextInt(-4, REQUESTS.size())));
      boolean isBack = isMutual && random.nextBoolean();
      long time = start + random.nextLong(SECOND / 5, LENGTH - SECOND / 5);
      calls.add(isBack ? other : one, isBack ? one : other, time, shape);
    }
  }

  private void check(ClockOffset found, SimulatedHost host, SimulatedHost peer, long start) {
    LongSummaryStatistics truth =
        LongStream.rangeClosed(0, 1_000)
            .map(i -> start + i * LENGTH / 1_000)
            .map(time -> peer.offset().applyAsLong(time) - host.offset().applyAsLong(time))
            .summaryStatistics();
    if (found.hasMinNanos()) {
      assertThat(found.getMinNanos()).as("%s", found).isLessThanOrEqualTo(truth.getMin());
    }
    if (found.hasMaxNanos()) {
      assertThat(found.getMaxNanos()).as("%s", found).isGreaterThanOrEqualTo(truth.getMax());
    }
    assertThat(found.getDisagreementNanos())
        .as("%s", found)
        .isLessThanOrEqualTo(Math.max(truth.getMax(), -truth.getMin()));
    if (truth.getMin() == truth.getMax() && found.getViaCount() == 0) {
      assertThat(found.getState()).as("%s", found).isNotEqualTo(State.STATE_CONTRADICTORY);
      assertThat(found.getChanged()).as("%s", found).isFalse();
    }
    pairs++;
    twoSided += found.hasMinNanos() && found.hasMaxNanos() ? 1 : 0;
    disagreeing += found.getState() == State.STATE_DISAGREE ? 1 : 0;
  }
}
