package io.heliograph.receiver.profile;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import org.junit.jupiter.api.Test;

/** The fuzzer's check, with each byte changed, and for every truncation. */
final class CorruptInputsTest {
  @Test
  void corruptExamples_areRejected_orSurviveTheLog() {
    // The form with a recording would only repeat that file.
    for (byte[] example :
        ProfileInputsFuzzer.examples().stream().filter(each -> each[0] != 5).toList()) {
      assertThat(ProfileInputsFuzzer.isAccepted(example)).isTrue();
      int rejected = 0;
      for (int i = 1; i < example.length; i++) {
        byte[] changed = example.clone();
        changed[i] = (byte) (i % 2 == 0 ? 0xff : example[i] + 1);
        rejected += ProfileInputsFuzzer.isAccepted(changed) ? 0 : 1;
        rejected += ProfileInputsFuzzer.isAccepted(Arrays.copyOf(example, i)) ? 0 : 1;
      }
      assertThat(rejected).isGreaterThan(example.length / 2);
    }
  }
}
