package io.heliograph.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.base.upgrade.ClusterVersion;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.testkit.Seeds;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class HeartbeatTest {

  private static final Map<String, Map<String, Long>> DEMAND = Map.of("l", Map.of("t", 300L));
  private static final Optional<ArchiveHealth> ARCHIVE =
      Optional.of(new ArchiveHealth(5, 6, List.of("e")));
  private static final Map<String, String> PROBLEMS = Map.of("a", "m");

  /** The fields before the details. */
  private static final String REPORT =
      "020900" + "016101680131" + "0200000000000000" + "030001" + "017404050607";

  /** The details of a receiver with the values above, as cluster version 1 sends them. */
  private static final String OF_VERSION_1 =
      ("01" + "01016c" + "010174ac02")
          + ("01" + "0500000000000000" + "0600000000000000" + "010165")
          + ("01" + "0161" + "016d")
          + ("01" + "11" + "0102030405060708090a0b0c0d0e0f1011");

  private static Heartbeat beat(String name, Heartbeat.LeaseRequest leaseRequest, long argument) {
    ServerReport.Identity identity = new ServerReport.Identity(name, "h", "1", 2);
    List<ServerReport.Store> stores = List.of(new ServerReport.Store("t", 4, 5, 6, 7));
    return new Heartbeat(
        leaseRequest,
        argument,
        false,
        new ServerReport(identity, Duration.ofMillis(3), "", stores));
  }

  private static byte[] payload(Heartbeat beat) {
    IngestFrame frame = beat.toFrame(ClusterVersion.CURRENT, Instant.EPOCH);
    return Arrays.copyOf(frame.payload(), frame.payloadLength());
  }

  private static ServerDetails decode(String detailsHex) {
    Heartbeat beat = beat("a", Heartbeat.LeaseRequest.RENEW, 9);
    Heartbeat read = Heartbeat.of(TestServer.frame(beat, detailsHex, Instant.EPOCH)).orElseThrow();
    assertThat(read).isEqualTo(beat.with(read.details()));
    return read.details();
  }

  /** The previous release reads the fields that it sends itself, and ignores the rest. */
  @Test
  void payload_matchesTheDocumentedBytes() {
    Heartbeat beat =
        beat("a", Heartbeat.LeaseRequest.RENEW, 9)
            .with(new ServerDetails(true, DEMAND, ARCHIVE, PROBLEMS).with(true, List.of("b")));

    assertThat(HexFormat.of().formatHex(payload(beat)))
        .isEqualTo(REPORT + OF_VERSION_1 + "02" + "010162");
    assertThat(Heartbeat.of(beat.toFrame(ClusterVersion.CURRENT, Instant.EPOCH))).contains(beat);
  }

  @Test
  void previousRelease_hasVersionOne() {
    assertThat(decode(OF_VERSION_1))
        .isEqualTo(new ServerDetails(true, DEMAND, ARCHIVE, PROBLEMS, true, 1, List.of()));
  }

  /** Their details end earlier, or have fewer capabilities. */
  @Test
  void earlierReleases_haveNoVersion_butTheirLeaseRequestsCount() {
    for (int length = 0; length < OF_VERSION_1.length(); length += 2) {
      assertThat(decode(OF_VERSION_1.substring(0, length)).version()).isZero();
    }
    assertThat(decode("0000000001" + "0e" + "0102030405060708090a0b0c0d0e").version()).isZero();
  }

  @Test
  void nextRelease_mayOmitTheCapabilities_andAppendFields() {
    assertThat(decode("0000000001" + "00" + "03" + "00" + "ffff").version()).isEqualTo(3);
  }

  @Test
  void anyBytes_areAHeartbeatOrNone() {
    SplittableRandom random = Seeds.random("HeartbeatTest");
    Heartbeat beat =
        beat("a", Heartbeat.LeaseRequest.CLAIM, 9)
            .with(new ServerDetails(false, DEMAND, Optional.empty(), Map.of()));
    Set<Boolean> outcomes = new HashSet<>();
    for (int i = 0; i < 20_000; i++) {
      byte[] bytes = Arrays.copyOf(payload(beat), 1 + random.nextInt(payload(beat).length));
      bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
      IngestFrame frame =
          beat.toFrame(ClusterVersion.CURRENT, Instant.EPOCH).withPayload(bytes, 0, bytes.length);
      outcomes.add(Heartbeat.of(frame).isPresent());
      var _ = FencedFrame.of(frame);
    }
    assertThat(outcomes).containsOnly(true, false);
  }

  @Test
  void claims_ofTheSameMoment_areWonByTheFirstInTheLog() {
    LeaseState state =
        LeaseState.NEVER_HELD
            .after(beat("a", Heartbeat.LeaseRequest.CLAIM, 10), 11, 0)
            .after(beat("b", Heartbeat.LeaseRequest.CLAIM, 10), 12, 0);
    assertThat(state).isEqualTo(new LeaseState(12, "a", 0, 11));
  }

  @Test
  void claim_thatARenewalHasOvertaken_fails() {
    LeaseState renewed =
        new LeaseState(12, "a", 0, 11).after(beat("a", Heartbeat.LeaseRequest.RENEW, 12), 20, 0);
    assertThat(renewed.after(beat("b", Heartbeat.LeaseRequest.CLAIM, 20), 21, 0))
        .isEqualTo(renewed);
    assertThat(renewed.after(beat("b", Heartbeat.LeaseRequest.CLAIM, 21), 21, 0).holder())
        .isEqualTo("b");
  }

  @Test
  void renewal_ofAnOldEpochChangesNothing_andOfAnUnknownOneIsAccepted() {
    LeaseState state = new LeaseState(12, "a", 0, 11);
    assertThat(state.after(beat("b", Heartbeat.LeaseRequest.RENEW, 5), 20, 0)).isEqualTo(state);
    assertThat(state.after(beat("b", Heartbeat.LeaseRequest.RELEASE, 5), 20, 0)).isEqualTo(state);
    assertThat(state.after(beat("b", Heartbeat.LeaseRequest.RENEW, 15), 20, 0).epoch())
        .isEqualTo(15);
  }
}
