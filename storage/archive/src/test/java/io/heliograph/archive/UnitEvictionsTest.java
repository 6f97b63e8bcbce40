package io.heliograph.archive;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Iterables;
import io.heliograph.archive.layout.ArchiveKeys;
import io.heliograph.archive.layout.Hold;
import io.heliograph.archive.layout.UnitCommit;
import io.heliograph.objectstore.FaultyObjectStore.Operation;
import io.heliograph.storage.partition.format.Thinned;
import io.heliograph.storage.remote.RemoteObject;
import io.heliograph.storage.remote.SealedUnit;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class UnitEvictionsTest extends TwoServers {

  private List<String> evicted() {
    return holder.units.sealed().stream()
        .filter(unit -> unit.remote().isPresent())
        .map(SealedUnit::name)
        .toList();
  }

  @Test
  void unit_isEvictedOnlyOnceAHoldProtectsItsObject() throws Exception {
    holder.round();
    clock.advance(Duration.ofMinutes(59));
    holder.round();
    assertThat(evicted()).isEmpty();

    clock.advance(Duration.ofMinutes(1));
    holder.round();

    String hold = Iterables.getOnlyElement(bucket.keys("/holds/"));
    assertThat(Hold.decode(hold, bucket.get(hold).orElseThrow()))
        .containsExactly(onlyCommit().object().key());
    assertThat(evicted()).containsExactly("1");
  }

  @Test
  void unit_isEvictedAtTheEndOfItsLocalRetention() throws Exception {
    passHours(1, holder);
    // The unit ends 10 ns after the epoch.
    holder.localRetention = Duration.ofNanos(clock.unixNanos() - 9);
    holder.round();
    assertThat(evicted()).isEmpty();

    clock.advance(Duration.ofNanos(1));
    holder.round();
    assertThat(evicted()).containsExactly("1");
  }

  @Test
  void fullVolume_evictsTheOldestUnits_withoutWaitingForTheirAgeOrTheNextHold() throws Exception {
    holder.localRetention = Duration.ofNanos(clock.unixNanos());
    holder.units.write(2, ROWS);
    holder.excessBytes = 1;

    holder.round();

    assertThat(evicted()).containsExactly("1");
    String hold = Iterables.getOnlyElement(bucket.keys("/holds/"));
    assertThat(Hold.decode(hold, bucket.get(hold).orElseThrow())).hasSize(2);
  }

  @Test
  void unitThatTheStoreWillStillChange_staysOnTheDisk() throws Exception {
    holder.units.areFinal = false;

    passHours(3, holder);

    assertThat(evicted()).isEmpty();
  }

  @Test
  void backlog_isEvictedOldestFirst_forTwoMinutesPerRound() throws Exception {
    holder.units.write(2, ROWS);
    holder.units.write(10, ROWS);
    passHours(1, holder);
    // An eviction reads four ranges.
    before(Operation.READ, "/units/", () -> clock.advance(Duration.ofSeconds(15)));

    holder.round();

    assertThat(evicted()).containsExactly("1", "2");
  }

  @Test
  void unitOfABusyStore_isVerifiedOnce_andEvictedLater() throws Exception {
    holder.units.isBusy = true;
    passHours(2, holder);
    holder.units.isBusy = false;
    List<String> reads = requests(Operation.READ, "/units/");

    holder.round();

    assertThat(reads).as("the checksums and the summary").hasSize(2);
    assertThat(evicted()).containsExactly("1");
  }

  @ParameterizedTest
  @ValueSource(strings = {"data", "summary"})
  void corruptObject_isDeletedWithItsCommit_andTheUnitStays(String part) throws Exception {
    passHours(1, holder);
    byte[] bytes = bucket.get(onlyCommit().object().key()).orElseThrow();
    bytes[part.equals("data") ? 0 : bytes.length - 1] ^= 1;

    holder.round();

    assertThat(evicted()).isEmpty();
    assertThat(bucket.keys("/units/")).isEmpty();
  }

  @Test
  void corruptObjectThatAnotherServerHasReplaced_leavesThatServersCommit() throws Exception {
    passHours(1, holder);
    String corrupt = onlyCommit().object().key();
    other.holdsLease = true;
    before(
        Operation.READ,
        corrupt,
        () -> {
          bucket.delete(corrupt);
          other.round();
        });

    holder.round();

    assertThat(onlyCommit().object().key()).isNotEqualTo(corrupt);
    assertThat(bucket.get(onlyCommit().object().key())).isPresent();
  }

  /** Evicts the leader's unit, deletes its objects, and lets the replica upload other rows. */
  private RemoteObject replaceUpload(List<String> rows) throws Exception {
    passHours(2, holder);
    bucket.keys("/units/").forEach(bucket::delete);
    other.units.write(1, rows);
    other.holdsLease = true;
    other.round();
    return onlyCommit().object();
  }

  @Test
  void stubWithoutObject_getsTheRevisionAfterADeletion() throws Exception {
    replaceUpload(List.of("one"));

    holder.round();

    assertThat(holder.units.rows(1)).containsExactly("one");
    assertThat(holder.progress().errors()).isEmpty();
  }

  @Test
  void stubWithoutObject_neverGetsARevisionWithDeletedRows() throws Exception {
    RemoteObject older = replaceUpload(List.of("one", "two", "deleted"));

    holder.round();

    assertThat(holder.units.sealed().getFirst().remote()).get().isNotEqualTo(older);
    assertThat(holder.progress().errors()).containsOnlyKeys("evicted data");
  }

  @Test
  void stubOfABusyStore_isReportedUntilItIsRepaired() throws Exception {
    replaceUpload(ROWS);
    holder.units.isBusy = true;
    passHours(1, holder);
    assertThat(holder.progress().errors()).containsOnlyKeys("evicted data");

    holder.units.isBusy = false;
    holder.round();
    assertThat(holder.progress().errors()).isEmpty();
  }

  @Test
  void stubWhoseReplacementIsTruncated_isReported_andStopsNoUpload() throws Exception {
    String key = replaceUpload(List.of("one")).key();
    bucket.objects.put(key, new byte[1]);
    holder.units.write(2, ROWS);

    holder.round();

    assertThat(holder.progress().errors()).containsOnlyKeys("evicted data");
    assertThat(bucket.keys("/30-2/")).hasSize(2);
  }

  @Test
  void stubWithoutObject_getsTheEditWithTheFewestRows() throws Exception {
    passHours(2, holder);
    RemoteObject old = onlyCommit().object();
    String fewest = copyAsEdit(old, 9, 1);
    copyAsEdit(old, 10, 2);
    bucket.delete(old.key());

    holder.round();

    assertThat(holder.units.sealed().getFirst().remote().map(RemoteObject::key)).contains(fewest);
  }

  private String copyAsEdit(RemoteObject old, long offset, int rows) {
    String key =
        old.key().replace("/20-1/2.", "/" + Thinned.edited("20-1", offset) + "/" + rows + ".");
    bucket.create(key, bucket.get(old.key()).orElseThrow());
    bucket.create(
        ArchiveKeys.commitOf(key),
        new UnitCommit(TextServer.LOG, rows, new RemoteObject(key, old.sizeBytes())).encode());
    return key;
  }
}
