package io.heliograph.retention;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.heliograph.base.warning.Warning;
import java.util.List;

/** Rejects partial results: the data that a read has missed may be data that a rule keeps. */
final class CompleteReads {

  private CompleteReads() {}

  /**
   * @param gaps the warnings that are tolerated, because the frames of a gap will never arrive
   * @throws io.grpc.StatusRuntimeException UNAVAILABLE if there is another warning
   */
  static void require(List<Warning> warnings, List<Warning> gaps) {
    if (!gaps.containsAll(warnings)) {
      throw failure(Warning.join(warnings));
    }
  }

  static StatusRuntimeException failure(String reason) {
    return Status.UNAVAILABLE
        .withDescription("a read was incomplete: " + reason)
        .asRuntimeException();
  }
}
