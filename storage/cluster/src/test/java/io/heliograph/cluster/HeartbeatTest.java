package io.heliograph.cluster;

import static org.assertj.core.api.Assertions.assertThat;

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
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class HeartbeatTest {

  private static final Map<String, Map<String, Long>> DEMAND = Map.of("l", Map.of("t", 300L));
  private static final Optional<ArchiveHealth> ARCHIVE =
      Optional.of(new ArchiveHealth(5, 6, List.of("e")));
  private static final Map<String, String> PROBLEMS = Map.of("a", "m");

  /** The fields before the details. */
  private static final String OF_2AA342C =
      "020900" + "016101680131" + "0200000000000000" + "030001" + "017404050607";

  // The details of a receiver with the values above, as each release sends them.
  private static final String OF_77075F8 = "01" + "01016c" + "010174ac02";
  private static final String OF_F3FA060 =
      OF_77075F8 + "01" + "0500000000000000" + "0600000000000000" + "010165";
  private static final String OF_080D914 = OF_F3FA060 + "01" + "0161" + "016d";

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
    IngestFrame frame = beat.toFrame(Instant.EPOCH);
    return Arrays.copyOf(frame.payload(), frame.payloadLength());
  }

  private static ServerDetails decode(String detailsHex) {
    Heartbeat beat = beat("a", Heartbeat.LeaseRequest.RENEW, 9);
    Heartbeat read = Heartbeat.of(TestServer.frame(beat, detailsHex, Instant.EPOCH)).orElseThrow();
    assertThat(read).isEqualTo(beat.with(read.details()));
    return read.details();
  }

  /** Each release reads the fields that it sends itself, and ignores the rest. */
  @Test
  void payload_matchesTheDocumentedBytes() {
    Heartbeat beat =
        beat("a", Heartbeat.LeaseRequest.RENEW, 9)
            .with(new ServerDetails(true, DEMAND, ARCHIVE, PROBLEMS).withCanLead(true));

    assertThat(HexFormat.of().formatHex(payload(beat)))
        .isEqualTo(
            OF_2AA342C + OF_080D914 + "01" + "13" + "0102030405060708090a0b0c0d0e0f10111213");
    assertThat(Heartbeat.of(beat.toFrame(Instant.EPOCH))).contains(beat);
  }

  @Test
  void absentDetails_areZeroBytes() {
    Heartbeat beat = beat("a", Heartbeat.LeaseRequest.RENEW, 9);

    assertThat(HexFormat.of().formatHex(payload(beat))).isEqualTo(OF_2AA342C + "000000000000");
    assertThat(Heartbeat.of(beat.toFrame(Instant.EPOCH))).contains(beat);
  }

  @Test
  void releases_haveTheCapabilitiesOfTheirLastField() {
    Set<Capability> known = new HashSet<>();
    assertThat(decode(""))
        .isEqualTo(new ServerDetails(false, Map.of(), Optional.empty(), Map.of(), false, known));

    known.add(Capability.SHARDS);
    assertThat(decode(OF_77075F8))
        .isEqualTo(new ServerDetails(true, DEMAND, Optional.empty(), Map.of(), false, known));

    known.addAll(Set.of(Capability.REQUEST_DIGESTS, Capability.RETENTION_RULES));
    assertThat(decode(OF_F3FA060))
        .isEqualTo(new ServerDetails(true, DEMAND, ARCHIVE, Map.of(), false, known));

    known.addAll(Set.of(Capability.LOGQL_RETENTION_RULES, Capability.DISCARDED_SHARDS));
    assertThat(decode(OF_080D914))
        .isEqualTo(new ServerDetails(true, DEMAND, ARCHIVE, PROBLEMS, false, known));
  }

  @Test
  void capabilities_keepTheirCodes() {
    assertThat(IntStream.rangeClosed(1, 19))
        .flatMap(code -> decode("0000000000" + "01%02x".formatted(code)).capabilities())
        .containsExactly(
            Capability.SHARDS,
            Capability.REQUEST_DIGESTS,
            Capability.RETENTION_RULES,
            Capability.LOGQL_RETENTION_RULES,
            Capability.DISCARDED_SHARDS,
            Capability.BUSY_TENANT_LANES,
            Capability.SCOPED_SERIES_RULES,
            Capability.SAMPLE_ANNOUNCEMENTS,
            Capability.TEAM_DETAILS,
            Capability.PAGED_METRIC_BLOCKS,
            Capability.ESCAPED_WORDS,
            Capability.SERVICE_ACTIVITY,
            Capability.DOCUMENT_QUOTAS,
            Capability.WEIGHTED_RULES,
            Capability.EXACT_DELETIONS,
            Capability.EXTENDED_TEXT_RULES,
            Capability.PROFILES,
            Capability.ADMITTED_POINTS,
            Capability.ERASED_QUOTES);
  }

  /** The list is 300, 6 and 99, and a further field follows it. */
  @Test
  void newerServer_hasTheKnownCapabilitiesThatItStates_andNoOthers() {
    assertThat(decode(OF_080D914 + "01" + "03" + "ac020663" + "ffff"))
        .isEqualTo(
            new ServerDetails(
                true, DEMAND, ARCHIVE, PROBLEMS, true, Set.of(Capability.BUSY_TENANT_LANES)));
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
      IngestFrame frame = beat.toFrame(Instant.EPOCH).withPayload(bytes, 0, bytes.length);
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
