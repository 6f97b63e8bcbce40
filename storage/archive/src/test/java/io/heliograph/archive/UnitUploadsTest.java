package io.heliograph.archive;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.archive.ArchiveProgress.Amount;
import io.heliograph.archive.ArchiveProgress.Units;
import io.heliograph.archive.layout.ArchiveKeys;
import io.heliograph.base.blocker.Blocker;
import io.heliograph.base.blocker.Remedy;
import io.heliograph.ingestlog.LogEntry;
import io.heliograph.objectstore.FaultyObjectStore.Fate;
import io.heliograph.objectstore.FaultyObjectStore.Operation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class UnitUploadsTest extends TwoServers {

  @Test
  void replica_leavesAUnitToTheLeaderForTwoMinutes_andThenAdoptsItsUpload() throws Exception {
    holder.holdsLease = false;
    other.holdsLease = true;
    List<String> uploads = requests(Operation.PUT, "/units/");
    holder.round();
    clock.advance(Duration.ofSeconds(119));
    holder.round();
    other.round();

    clock.advance(Duration.ofSeconds(1));
    holder.round();

    assertThat(uploads).isEmpty();
    assertThat(holder.unitProgress().uploaded().count()).isEqualTo(1);
  }

  @Test
  void backlog_isUploadedOldestFirst_forAnHourPerRound_andBeforeTheSnapshot() throws Exception {
    for (int number = 2; number <= 5; number++) {
      holder.units.write(number, ROWS);
    }
    List<String> uploads =
        before(Operation.PUT, "/units/", () -> clock.advance(Duration.ofMinutes(20)));

    holder.round();

    assertThat(uploads)
        .map(key -> ArchiveKeys.asUnit(key).orElseThrow().endOffset())
        .containsExactly(20L, 30L, 40L);
    assertThat(snapshots()).isEmpty();
    assertThat(holder.unitProgress())
        .isEqualTo(new Units(new Amount(3, 300), Amount.NONE, new Amount(2, 200), Amount.NONE, 40));
  }

  @Test
  void uploadedUnit_costsNoMoreRequests_andLeavesNoFilesBehind() throws Exception {
    holder.localRetention = Duration.ofDays(36_500);
    holder.round();
    assertThat(holder.units.openPacks).isZero();
    assertThat(holder.root().resolve(ArchiveContext.SCRATCH)).doesNotExist();

    long calls = network.calls();
    clock.advance(Duration.ofMinutes(10));
    holder.round();
    assertThat(network.calls()).isEqualTo(calls);

    List<String> reads = requests(Operation.GET, "/units/");
    passHours(3, holder);
    assertThat(reads).isEmpty();
  }

  @Test
  void corruptUnit_isHeldBack_andDoesNotStopTheOthers() throws Exception {
    holder.units.write(2, ROWS);
    holder.units.corrupt.add("1");

    holder.round();

    assertThat(bucket.keys("/units/")).hasSize(2).allMatch(key -> key.contains("/30-2/"));
    assertThat(holder.unitProgress().heldBack()).isEqualTo(new Amount(1, 100));
    assertThat(holder.progress().errors()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {".data", ".commit"})
  void uploadThatLosesAnObject_isRepeated(String suffix) throws Exception {
    holder.localRetention = Duration.ofDays(36_500);
    passHours(1, holder);
    String old = onlyCommit().object().key();
    bucket.keys("/units/", suffix).forEach(bucket::delete);

    holder.round();

    assertThat(onlyCommit().object().key()).isNotEqualTo(old);
    assertThat(restored()).contains(Map.of(1, ROWS));
  }

  @Test
  void corruptCommit_isReplacedByANewUpload_andDoesNotStopTheArchive() throws Exception {
    holder.localRetention = Duration.ofDays(36_500);
    String key = put(onlyCommitKeyOfAnotherServer());

    holder.round();

    assertThat(holder.progress().errors()).isEmpty();
    assertThat(bucket.keys("/units/", ".commit")).containsExactly(key);
    assertThat(bucket.keys("/units/", ".data")).contains(onlyCommit().object().key());
    assertThat(restored()).contains(Map.of(1, ROWS));
  }

  private String onlyCommitKeyOfAnotherServer() throws InterruptedException {
    other.holdsLease = true;
    other.round();
    other.holdsLease = false;
    return bucket.keys("/units/", ".commit").getFirst();
  }

  /** The unit has the offsets 10 to 19. The timeline was restored below offset 5. */
  @ParameterizedTest
  @CsvSource({
    "true,  TRUNCATED,      5, 10, false",
    "true,  TRUNCATED,      5, 11, true",
    "true,  TRUNCATED,     20, 30, true",
    "true,  DEAD_LETTERED, 20, 21, false",
    "false, TRUNCATED,     19, 30, true",
    "false, TRUNCATED,     20, 30, false"
  })
  void gap_holdsBackAUnitThatItOverlaps_orThatAReplicaMayHaveDeletedFrom(
      boolean isShared, LogEntry.GapReason reason, long from, long to, boolean isHeldBack)
      throws Exception {
    holder.isShared = isShared;
    holder.gaps.add(new LogEntry.Gap(0, from, to, reason, "", 0, 1));

    holder.round();

    assertThat(bucket.keys("/units/").isEmpty()).isEqualTo(isHeldBack);
  }

  @Test
  void gapThatAnOperatorHasAccepted_holdsNothingBack() throws Exception {
    holder.gaps.add(
        new LogEntry.Gap(0, 12, 13, LogEntry.GapReason.TRUNCATED, "", LogEntry.Gap.ALL_HISTORY, 2));

    holder.round();

    assertThat(bucket.keys("/units/")).isNotEmpty();
  }

  @Test
  void commitThatFailsThreeTimes_isReported_andTheUnitStillWaits() throws Exception {
    List<String> creates = new ArrayList<>();
    network.follow((_, operation, key) ->
        operation == Operation.CREATE && creates.add(key) ? Fate.FAIL : Fate.PASS);

    holder.round();

    assertThat(creates).hasSize(3);
    assertThat(holder.progress().errors().get("uploading"))
        .isEqualTo(
            new Blocker(
                "CREATE " + creates.getFirst() + ": injected FAIL", Remedy.CHECK_OBJECT_STORE));
    assertThat(holder.unitProgress().waiting().count()).isEqualTo(1);
  }
}
