package io.heliograph.query.shard;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Explains the errors that a shard returns only because it runs an older release. */
public final class ReleaseErrors {
  /** Queries travel as text. This is how release 77075f8 rejects the stages that it lacks. */
  private static final Pattern UNKNOWN_STAGE =
      Pattern.compile(
          "unexpected '(incomplete_)?interval' in query \\(expected: \\{ or a function of spans\\)");

  /** This is how the releases up to 080d914 reject the expressions that they lack. */
  private static final Pattern UNKNOWN_FIELD =
      Pattern.compile("unexpected ('bucket'|'trace:failed') in field expression");

  /** This is how the releases up to 064b7a6 reject sampling weights. */
  private static final String UNKNOWN_HINT = "the hint extrapolate=true is not supported";

  private static final String EXTRAPOLATION = "extrapolation";

  private ReleaseErrors() {}

  /** Whether a query failed because a shard does not know the hint {@code extrapolate}. */
  public static boolean lacksExtrapolation(StatusRuntimeException failure) {
    return failure.getStatus().getCode() == Status.Code.FAILED_PRECONDITION
        && String.valueOf(failure.getStatus().getDescription())
            .contains("without TraceQL " + EXTRAPOLATION);
  }

  /** Returns the failure itself, unless the shard's release is its cause. */
  static Throwable explain(int shard, Throwable failure) {
    if (!(failure instanceof StatusRuntimeException rejection)
        || rejection.getStatus().getCode() != Status.Code.INVALID_ARGUMENT) {
      return failure;
    }
    String reason = String.valueOf(rejection.getStatus().getDescription());
    if (reason.contains(UNKNOWN_HINT)) {
      return lacks(shard, EXTRAPOLATION);
    }
    Matcher field = UNKNOWN_FIELD.matcher(reason);
    if (field.find()) {
      return lacks(shard, field.group(1));
    }
    return UNKNOWN_STAGE.matcher(reason).find() ? lacks(shard, "intervals") : failure;
  }

  private static Throwable lacks(int shard, String feature) {
    return Status.FAILED_PRECONDITION
        .withDescription(
            "a server of shard %d runs a release without TraceQL %s; upgrade it"
                .formatted(shard, feature))
        .asRuntimeException();
  }
}
