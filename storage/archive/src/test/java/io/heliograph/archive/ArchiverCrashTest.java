package io.heliograph.archive;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.objectstore.FaultyObjectStore;
import io.heliograph.objectstore.FaultyObjectStore.Fate;
import io.heliograph.objectstore.FaultyObjectStore.Operation;
import io.heliograph.testkit.Seeds;
import io.heliograph.testkit.VirtualClock;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * One scenario with two writers and a lagging reader, with a fault at each request in turn: units
 * are uploaded and evicted, one is rewritten by a deletion, one expires, the lease moves.
 */
final class ArchiverCrashTest {

  /** System property: a fault is tried at every nth request, and at each change of a unit. */
  private static final int STRIDE = Integer.getInteger("heliograph.test.archiveStride", 40);

  private static final String SECRET = "hunter2";
  private static final Duration STEP = Duration.ofMinutes(63);

  enum Fault {
    FAIL,
    LOSE_RESPONSE,
    LATE,
    KILL_BEFORE,
    KILL_AFTER
  }

  private record Call(Operation operation, String key) {

    boolean changesUnit() {
      return operation.isChange() && key.contains("/units/");
    }
  }

  @TempDir Path directory;

  @ParameterizedTest
  @EnumSource
  void faultAtAnyRequest_losesNothing_duplicatesNothing_andLeavesNothingDeleted(Fault fault)
      throws Exception {
    List<Call> calls = new History(directory.resolve("sound"), -1, fault).run();
    assertThat(calls).map(Call::operation).contains(Operation.values());
    int first = Seeds.random("ArchiverCrashTest").nextInt(STRIDE);

    for (int call = 0; call < calls.size(); call++) {
      if (calls.get(call).changesUnit() || call % STRIDE == first) {
        try {
          var _ = new History(directory.resolve("call-" + call), call, fault).run();
        } catch (AssertionError | IOException e) {
          throw new AssertionError(fault + " at call " + call + ": " + calls.get(call), e);
        }
      }
    }
  }

  private static final class History {

    private final Path directory;
    private final VirtualClock clock = new VirtualClock(Instant.parse("2026-06-01T00:10:00Z"));
    private final MemoryObjectStore bucket = new MemoryObjectStore();
    private final FaultyObjectStore network = FaultyObjectStore.of(bucket);
    private final Map<Integer, List<String>> rows = new TreeMap<>();
    private final List<Call> calls = new ArrayList<>();
    private boolean isDying;
    private boolean isFaultPossible = true;

    History(Path directory, long faultyCall, Fault fault) {
      this.directory = directory;
      network.follow((call, operation, key) -> {
        if (isFaultPossible) {
          calls.add(new Call(operation, key));
        }
        if (isDying || (call == faultyCall && fault == Fault.KILL_BEFORE)) {
          isDying = false;
          throw new TextServer.Killed();
        }
        if (call != faultyCall) {
          return Fate.PASS;
        }
        isDying = fault == Fault.KILL_AFTER;
        return isDying ? Fate.PASS : Fate.valueOf(fault.name());
      });
    }

    /** Returns the requests that a fault may hit. */
    List<Call> run() throws Exception {
      try (TextServer a = server("a");
          TextServer b = server("b");
          TextServer late = new TextServer(directory.resolve("late"), bucket, bucket, clock)) {
        a.holdsLease = true;
        rows.put(1, List.of("one", SECRET, "three"));
        rows.put(2, List.of("expired"));
        for (TextServer server : List.of(a, b, late)) {
          server.units.write(1, requireNonNull(rows.get(1)));
          server.units.write(2, requireNonNull(rows.get(2)));
        }
        pass(3, a, b, late);

        rows.put(1, List.of("one", "three"));
        rows.remove(2);
        for (TextServer server : List.of(a, b)) {
          server.units.delete(1, SECRET);
          server.units.drop(2);
        }
        pass(2, b, a);
        a.holdsLease = false;
        b.holdsLease = true;
        pass(5, a, b);
        isFaultPossible = false;
        pass(5, a, b);

        checkClean(a, b);
        catchUp(late);
      }
      return calls;
    }

    private TextServer server(String name) throws IOException {
      return new TextServer(directory.resolve(name), network, bucket, clock);
    }

    private void pass(int steps, TextServer... servers) throws Exception {
      for (int step = 0; step < steps; step++) {
        for (TextServer server : servers) {
          server.round();
        }
        var _ = network.deliverLate();
        for (TextServer server : servers) {
          assertThat(server.units.rows()).isEqualTo(rows);
        }
        List<String> corruption = new ArrayList<>();
        var _ = ArchiveVerifier.verify(bucket, Map.of(), corruption::add);
        assertThat(corruption).isEmpty();
        clock.advance(STEP);
      }
    }

    private void checkClean(TextServer a, TextServer b) throws Exception {
      assertThat(bucket.keys("/units/", ".commit")).hasSize(1);
      assertThat(bucket.keys("/units/", ".data")).hasSize(1);
      assertThat(bucket.keys("/snapshots/", ".data"))
          .hasSameSizeAs(bucket.keys("/snapshots/", ".commit"));
      assertThat(bucket.objects.values())
          .map(bytes -> new String(bytes, UTF_8))
          .noneMatch(text -> text.contains(SECRET) || text.contains("expired"));
      for (TextServer server : List.of(a, b)) {
        assertThat(server.unitProgress().evicted().count()).isEqualTo(1);
        assertThat(server.progress().errors()).isEmpty();
      }
      assertThat(TextServer.restored(bucket, directory, Long.MAX_VALUE)).contains(rows);
    }

    /** It returns after the objects were deleted, and has not yet read the deletion. */
    private void catchUp(TextServer late) throws Exception {
      late.round();
      late.units.delete(1, SECRET);
      late.units.drop(2);
      clock.advance(STEP);
      late.round();
      assertThat(late.units.rows()).isEqualTo(rows);
      assertThat(late.progress().errors()).isEmpty();
      assertThat(bucket.keys("/units/", ".data")).hasSize(1);
    }
  }
}
