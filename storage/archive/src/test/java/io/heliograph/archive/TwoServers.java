package io.heliograph.archive;

import static org.assertj.core.api.Assertions.assertThatCode;

import com.google.common.collect.Iterables;
import io.heliograph.archive.layout.ArchiveKeys;
import io.heliograph.archive.layout.UnitCommit;
import io.heliograph.objectstore.Content;
import io.heliograph.objectstore.FaultyObjectStore;
import io.heliograph.objectstore.FaultyObjectStore.Fate;
import io.heliograph.objectstore.FaultyObjectStore.Operation;
import io.heliograph.testkit.VirtualClock;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/**
 * A leader and a replica that have the same unit, and one archive. The leader's requests go through
 * {@link #network}. Snapshots are hourly, the restore window is 2 h, and the grace period is 1 h.
 */
abstract class TwoServers {

  static final List<String> ROWS = List.of("one", "two");

  final VirtualClock clock = new VirtualClock(Instant.parse("2026-06-01T00:10:00Z"));
  final MemoryObjectStore bucket = new MemoryObjectStore();
  final FaultyObjectStore network = FaultyObjectStore.of(bucket);

  @TempDir Path directory;
  TextServer holder;
  TextServer other;

  @BeforeEach
  void start() throws IOException {
    holder = new TextServer(directory.resolve("holder"), network, bucket, clock);
    other = new TextServer(directory.resolve("other"), bucket, bucket, clock);
    holder.holdsLease = true;
    holder.units.write(1, ROWS);
    other.units.write(1, ROWS);
  }

  @AfterEach
  void stop() {
    holder.close();
    other.close();
  }

  void passHours(int hours, TextServer... servers) throws InterruptedException {
    for (int hour = 0; hour < hours; hour++) {
      for (TextServer server : servers) {
        server.round();
      }
      clock.advance(Duration.ofHours(1));
    }
  }

  UnitCommit onlyCommit() throws IOException {
    return UnitCommit.read(bucket, Iterables.getOnlyElement(bucket.keys("/units/", ".commit")))
        .orElseThrow();
  }

  List<String> snapshots() {
    return bucket.keys("/snapshots/", ".commit");
  }

  /** The rows that a restore to the latest time gets from its snapshot. */
  Optional<Map<Integer, List<String>>> restored() throws IOException, InterruptedException {
    return TextServer.restored(bucket, directory, Long.MAX_VALUE);
  }

  /** The findings of the command {@code verify}. */
  List<String> findings() throws IOException {
    List<String> findings = new ArrayList<>();
    var _ = ArchiveVerifier.verify(network, Map.of(), findings::add);
    return findings;
  }

  /** An action of a test in the middle of a request. */
  interface Action {
    void run() throws Exception;
  }

  /**
   * Runs an action before each of the leader's requests of one kind whose key has a part.
   *
   * @return the keys of those requests, as they arrive
   */
  List<String> before(Operation wanted, String keyPart, Action action) {
    List<String> keys = new ArrayList<>();
    network.follow((_, operation, key) -> {
      if (operation == wanted && key.contains(keyPart)) {
        keys.add(key);
        assertThatCode(action::run).doesNotThrowAnyException();
      }
      return Fate.PASS;
    });
    return keys;
  }

  List<String> requests(Operation operation, String keyPart) {
    return before(operation, keyPart, () -> {});
  }

  String put(String key) throws IOException {
    bucket.put(key, Content.of(new byte[1]));
    return key;
  }

  /** Adds an object that claims to have a range of a timeline's log. */
  String putLog(int timeline, long fromOffset, long toOffset) throws IOException {
    return put(
        "%s%019d-%019d-%d-1-1-%s.frames"
            .formatted(
                ArchiveKeys.log(timeline), fromOffset, toOffset, fromOffset, TextServer.LOG));
  }
}
