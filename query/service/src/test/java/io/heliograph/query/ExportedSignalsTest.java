package io.heliograph.query;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.api.v1.ExportSignal;
import io.heliograph.ingestlog.Signal;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The API has its own list of signals, which the compiler cannot compare with {@link Signal}. */
class ExportedSignalsTest {

  @ParameterizedTest
  @EnumSource
  void every_signal_can_be_exported(Signal signal) {
    assertThat(Stream.of(ExportSignal.values()).map(ExportSignal::name))
        .contains("EXPORT_SIGNAL_" + signal);
  }
}
