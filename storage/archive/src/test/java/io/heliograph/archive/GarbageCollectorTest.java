package io.heliograph.archive;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.archive.layout.ArchiveKeys;
import io.heliograph.archive.layout.Hold;
import io.heliograph.base.blocker.Blocker;
import io.heliograph.objectstore.Content;
import io.heliograph.objectstore.CreateOnlyCheck;
import io.heliograph.objectstore.FaultyObjectStore.Operation;
import io.heliograph.objectstore.StoredObject;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class GarbageCollectorTest extends TwoServers {

  private static final String ORPHAN = "000001/units/rows/a/10-0/1.x.data";

  @Test
  void log_isKeptFromTheOffsetThatTheOldestSnapshotOfTheWindowNeeds() throws Exception {
    List<String> log =
        List.of(putLog(1, 0, 10), putLog(1, 10, 20), putLog(1, 20, 30), putLog(1, 30, 40));
    holder.logWholeFromOffset = 15;
    passHours(1, holder);
    holder.logWholeFromOffset = 1_000;

    passHours(2, holder);
    assertThat(bucket.keys("/log/")).isEqualTo(log.subList(1, 4));

    passHours(4, holder);
    assertThat(bucket.keys("/log/")).as("a shipper resumes here").containsExactly(log.getLast());
  }

  @Test
  void log_isKeptWhole_untilTheFirstSnapshot() throws Exception {
    List<String> log = List.of(putLog(1, 0, 10), putLog(1, 10, 20));
    holder.isCurrent = false;

    passHours(3, holder);

    assertThat(bucket.keys("/log/")).isEqualTo(log);
  }

  /** A restore from the snapshot of timeline 1 replays the logs of the timelines 2 and 3. */
  @Test
  void logsOfLaterTimelines_areKeptAsLongAsTheSnapshotBeforeThem() throws Exception {
    passHours(1, holder);
    List<String> log =
        List.of(putLog(1, 0, 10), putLog(2, 20, 30), putLog(3, 40, 50), putLog(3, 50, 60));
    holder.enter(2);
    holder.enter(3);
    holder.logWholeFromOffset = 55;

    passHours(3, holder);
    assertThat(snapshots().getFirst()).startsWith("000001/");
    assertThat(bucket.keys("/log/")).isEqualTo(log);

    passHours(3, holder);
    assertThat(snapshots().getFirst()).startsWith("000003/");
    assertThat(bucket.keys("/log/")).containsExactly(log.getLast());
  }

  @Test
  void stoppedServer_keepsItsUnitsForThreeHours_andThenLosesItsHold() throws Exception {
    holder.units.drop(1);
    other.holdsLease = true;
    passHours(1, other);
    other.holdsLease = false;
    other.round();
    for (String snapshot : bucket.keys("/snapshots/")) {
      bucket.delete(snapshot);
    }

    passHours(5, holder);
    assertThat(bucket.keys("/units/")).hasSize(2);
    assertThat(bucket.keys("/holds/")).hasSize(2);

    holder.round();
    assertThat(bucket.keys("/units/")).isEmpty();
    assertThat(bucket.keys("/holds/")).hasSize(1);
  }

  @Test
  void holdThatIsReplacedAfterTheListing_stillProtectsItsUnits() throws Exception {
    put(ORPHAN);
    hold(Set.of(ORPHAN));
    List<String> reads =
        before(Operation.GET, "/holds/" + TextServer.LOG, () -> hold(Set.of(ORPHAN)));

    passHours(3, holder);

    assertThat(reads).as("the second and the third run each read two holds").hasSize(5);
    assertThat(bucket.get(ORPHAN)).isPresent();
    assertThat(holder.progress().errors()).isEmpty();
  }

  /** Replaces the hold of a third server. */
  private void hold(Set<String> keys) throws IOException {
    bucket.keys("/holds/" + TextServer.LOG).forEach(bucket::delete);
    bucket.put(
        ArchiveKeys.hold(1, TextServer.LOG, clock.instant().getEpochSecond()),
        Content.of(Hold.encode(keys)));
  }

  @Test
  void objectThatIsNeededAgain_getsANewGracePeriod() throws Exception {
    put(ORPHAN);
    passHours(1, holder);
    hold(Set.of(ORPHAN));
    passHours(1, holder);
    hold(Set.of());

    passHours(1, holder);
    assertThat(bucket.get(ORPHAN)).isPresent();

    passHours(1, holder);
    assertThat(bucket.get(ORPHAN)).isEmpty();
  }

  @Test
  void leaderThatLostTheLeaseForAWhile_waitsANewGracePeriod() throws Exception {
    put(ORPHAN);
    passHours(1, holder);
    holder.holdsLease = false;
    passHours(1, holder);
    holder.holdsLease = true;

    passHours(1, holder);

    assertThat(bucket.get(ORPHAN)).isPresent();
  }

  @Test
  void leaderThatLosesTheLease_stopsDeleting_andLeavesNoCommitWithoutData() throws Exception {
    put(ArchiveKeys.commitOf(put("000001/units/rows/a/10-0/1.a.data")));
    before(Operation.DELETE, "/units/", () -> holder.holdsLease = false);

    passHours(2, holder);

    assertThat(bucket.keys("/rows/a/")).singleElement().asString().endsWith(".data");
  }

  @Test
  void runThatTakesHalfTheGracePeriod_stopsDeleting() throws Exception {
    for (int probe = 0; probe < 3; probe++) {
      put(CreateOnlyCheck.PREFIX + probe);
    }
    before(Operation.DELETE, CreateOnlyCheck.PREFIX, () -> clock.advance(Duration.ofMinutes(15)));

    passHours(2, holder);

    assertThat(bucket.keys(CreateOnlyCheck.PREFIX)).hasSize(1);
  }

  @Test
  void snapshotThatDisappearsAfterTheListing_stopsTheRun() throws Exception {
    put(ORPHAN);
    passHours(1, holder);
    String snapshot = snapshots().getFirst();
    before(Operation.GET, snapshot, () -> bucket.delete(snapshot));

    holder.round();

    assertThat(bucket.get(ORPHAN)).isPresent();
    assertThat(holder.progress().errors().get("cleaning"))
        .returns(snapshot + ": no such file or directory", Blocker::problem);
  }

  @Test
  void snapshotFromTheFuture_isDeletedOnceAnotherHasAllItsFrames() throws Exception {
    clock.jump(Duration.ofDays(60));
    holder.round();
    String future = snapshots().getFirst();
    clock.jump(Duration.ofDays(-60));

    holder.endOffset--;
    passHours(4, holder);
    assertThat(snapshots()).contains(future);

    holder.endOffset++;
    passHours(3, holder);
    assertThat(snapshots()).doesNotContain(future);
  }

  @Test
  void archiveOfAnotherShard_isNeitherDeletedNorCounted() throws Exception {
    String ofShard = put("shard-1/" + ORPHAN);
    passHours(3, holder);
    List<StoredObject> own =
        bucket.list("").stream().filter(it -> !it.key().equals(ofShard)).toList();

    holder.round();

    assertThat(bucket.get(ofShard)).isPresent();
    assertThat(holder.progress().objects()).isEqualTo(own.size());
    assertThat(holder.progress().sizeBytes())
        .isEqualTo(own.stream().mapToLong(StoredObject::sizeBytes).sum());
  }
}
