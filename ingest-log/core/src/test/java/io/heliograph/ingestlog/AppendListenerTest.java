package io.heliograph.ingestlog;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.base.log.LogPosition;
import io.heliograph.ingestlog.AppendResult.Appended;
import io.heliograph.ingestlog.AppendResult.Reason;
import io.heliograph.ingestlog.AppendResult.Rejected;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class AppendListenerTest {

  @Test
  void request_isRejectedIfAnyOfItsFramesIs() {
    List<AppendResult> results = new ArrayList<>();
    AppendListener each = AppendListener.ofAll(3, results::add);
    Rejected rejected = new Rejected(Reason.NO_SPACE, Duration.ZERO);

    each.completed(new Appended(new LogPosition(0, 0)));
    each.completed(rejected);
    assertThat(results).isEmpty();
    each.completed(new Appended(new LogPosition(0, 1)));

    assertThat(results).containsExactly(rejected);
  }
}
