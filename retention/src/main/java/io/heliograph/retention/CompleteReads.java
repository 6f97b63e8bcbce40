package io.heliograph.retention;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.heliograph.base.warning.Warning;
import io.heliograph.base.warning.WarningKind;
import java.util.List;

/** Rejects partial results: the data that a read has missed may be data that a rule keeps. */
final class CompleteReads {

  private CompleteReads() {}

  /**
   * @param gaps the warnings that are tolerated, because the frames of a gap will never arrive. Nor
   *     will data whose loss was accepted
   * @throws io.grpc.StatusRuntimeException UNAVAILABLE if there is another warning
   */
  static void require(List<Warning> warnings, List<Warning> gaps) {
    if (!warnings.stream()
        .allMatch(each -> gaps.contains(each) || WarningKind.DATA_LOST.matches(each))) {
      throw failure(Warning.join(warnings));
    }
  }

  static StatusRuntimeException failure(String reason) {
    return Status.UNAVAILABLE
        .withDescription("a read was incomplete: " + reason)
        .asRuntimeException();
  }
}
