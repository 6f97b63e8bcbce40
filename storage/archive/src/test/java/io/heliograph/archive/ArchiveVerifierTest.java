package io.heliograph.archive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import com.google.common.collect.Iterables;
import io.heliograph.archive.layout.ArchiveKeys;
import io.heliograph.objectstore.FaultyObjectStore.Operation;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ArchiveVerifierTest extends TwoServers {

  @Test
  void intactArchive_hasNoFindings_andIsCounted() throws Exception {
    holder.units.write(2, ROWS);
    passHours(3, holder);
    put("notes.txt");
    Map<String, String> stubs = Map.of(bucket.keys("/units/", ".data").getFirst(), "rows/1");

    assertThat(ArchiveVerifier.verify(bucket, stubs, finding -> fail(finding)))
        .isEqualTo(new ArchiveVerifier.Counts(2, 3, 0));
  }

  @ParameterizedTest
  @CsvSource({
    "timelines/, ''",
    "/holds/, ''",
    "/units/, .commit",
    "/units/, .data",
    "/snapshots/, .commit",
    "/snapshots/, .data"
  })
  void flippedBit_atEitherEndOfAnObject_isReported(String kind, String suffix) throws Exception {
    Files.writeString(holder.unsealed.resolve("head"), "rows");
    holder.round();
    String key = Iterables.getOnlyElement(bucket.keys(kind, suffix));
    byte[] bytes = bucket.get(key).orElseThrow();

    for (int position : List.of(0, bytes.length - 1)) {
      bytes[position] ^= 1;
      assertThat(findings()).singleElement().asString().contains(key);
      bytes[position] ^= 1;
    }
  }

  @Test
  void missingUnitData_isReportedForItsCommitAndItsSnapshot() throws Exception {
    holder.round();
    String data = onlyCommit().object().key();
    bucket.delete(data);

    assertThat(findings())
        .containsExactly(
            "object "
                + snapshots().getFirst()
                + " references a missing or truncated object: "
                + data,
            "object "
                + ArchiveKeys.commitOf(data)
                + " references a missing or truncated object: "
                + data);
  }

  @Test
  void objectsThatAreCollectedDuringTheCheck_areNoFinding() throws Exception {
    holder.round();
    before(Operation.GET, "/holds/", () -> bucket.keys("000001/").forEach(bucket::delete));

    assertThat(findings()).isEmpty();
  }

  @Test
  void corruptLog_isReported() throws Exception {
    String key = putLog(1, 0, 3);

    assertThat(findings()).containsExactly(key + ": corrupt at byte 0, frames lost: 3");
  }
}
