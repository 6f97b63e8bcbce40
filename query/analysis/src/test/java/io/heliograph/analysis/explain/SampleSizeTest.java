package io.heliograph.analysis.explain;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.analysis.explain.compare.PackedCounts;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

class SampleSizeTest {

  @Test
  void union_scalesEachSetDownToItsLeastShare() {
    SampleSize large = new SampleSize(PackedCounts.of(1_000, 1_000_000), 0.5, 0.1);
    SampleSize small = new SampleSize(PackedCounts.of(40, 5_000), 1, 1);

    assertThat(SampleSize.union(List.of(large, small)))
        .isEqualTo(new SampleSize(PackedCounts.of(1_020, 1_000_500), 0.5, 0.1));
  }

  @Test
  void union_ofFullSamplesOfAThousandShards_doesNotOverflow() {
    SampleSize full = new SampleSize(PackedCounts.of(1_000_000, 7), 1, 1);

    assertThat(SampleSize.union(Collections.nCopies(1_024, full)).items())
        .isEqualTo(PackedCounts.of(1_024_000_000, 7_168));
  }
}
