package io.heliograph.analysis.cause.evidence;

import io.heliograph.analysis.cause.evidence.EdgeBlame.Side;
import io.heliograph.analysis.cause.sample.SpanDetail;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** The ways in which a call can fail although no span of its target explains the failure. */
enum CallFailure {
  /** The response rejects the caller's credentials or its request. */
  REJECTED(Side.CALLER),

  /** Either the caller names the wrong thing, or the target has lost it. */
  NOT_FOUND(Side.TARGET_UNLESS_REACHABLE),

  /** The response has another error code, such as that of a rate limit. */
  REFUSED(Side.TARGET),

  /** A database did not execute a statement. */
  NOT_EXECUTED(Side.TARGET),

  /** The caller's own pool had no connection to give. */
  POOL_EXHAUSTED(Side.CALLER),
  /** The caller stopped waiting, although the callee was about as fast as usual. */
  ABANDONED(Side.CALLER),

  /** No response came, or it came too late. */
  UNANSWERED(Side.TARGET_UNLESS_REACHABLE);

  private static final Set<String> REJECTIONS =
      Set.of(
          "400",
          "401",
          "403",
          "407",
          "413",
          "415",
          "422",
          "INVALID_ARGUMENT",
          "PERMISSION_DENIED",
          "UNAUTHENTICATED");

  private static final Set<String> ABSENCES = Set.of("404", "405", "NOT_FOUND", "UNIMPLEMENTED");

  /** An RPC client sets these codes itself if it gets no response. */
  private static final Set<String> NO_RESPONSE =
      Set.of("", "CANCELLED", "DEADLINE_EXCEEDED", "UNAVAILABLE");

  /** How protocols without such status codes, such as those of databases, reject a login. */
  private static final Pattern LOGIN_FAILURE =
      Pattern.compile(
          "(?i)authentication (failed|required)|login (failed|was refused)|access[ _](denied|refused)|invalid (username|password|credentials)");

  /** How connection pools report that all their connections are in use. */
  private static final Pattern POOL_FAILURE =
      Pattern.compile(
          "(?i)pool ?(is )?(exhausted|timeout|timed out|empty|full|limit)|connection is not available|no connections? available|no (free|idle|available) connection|(waiting for|acquir\\w+|n't get) (an? )?(idle |free )?(connection|object)");

  private static final Pattern TIMEOUT = Pattern.compile("(?i)timed? ?out|deadline");

  private static final Pattern CANCELLATION = Pattern.compile("(?i)cancel+ed");

  final Side side;

  CallFailure(Side side) {
    this.side = side;
  }

  /**
   * @param usualNanos a duration that is not long for such a call
   * @return empty if the call succeeded, or inherited its failure
   */
  static Optional<CallFailure> of(SpanNode call, long usualNanos) {
    if (!call.type().isFailed()
        || (isInterrupted(call) && call.span.durationNanos() <= usualNanos)) {
      return Optional.empty();
    }
    if (isImpatient(call, usualNanos)) {
      return Optional.of(ABANDONED);
    }
    Optional<ServiceRequest> callee =
        call.isProducer() ? Optional.empty() : call.callee().map(ServiceRequest::of);
    if (callee
        .filter(request -> hasFailure(request) && !startsAfter(request, call, usualNanos))
        .isPresent()) {
      return Optional.empty();
    }
    String code = call.span.detail().statusCode();
    if (isRejection(call)) {
      return Optional.of(REJECTED);
    }
    if (lacksConnection(call)) {
      return Optional.of(POOL_EXHAUSTED);
    }
    if (!NO_RESPONSE.contains(code)) {
      return Optional.of(ABSENCES.contains(code) ? NOT_FOUND : REFUSED);
    }
    return callee.isPresent()
        ? ofTimeout(call, callee.get(), usualNanos)
        : Optional.of(call.statement().isEmpty() ? UNANSWERED : NOT_EXECUTED);
  }

  /** Whether a span failed because time ran out or it was cancelled. */
  static boolean isCutOff(SpanNode span) {
    return span.type().isFailed() && reportsCutOff(error(span));
  }

  static boolean reportsCutOff(String error) {
    return TIMEOUT.matcher(error).find() || CANCELLATION.matcher(error).find();
  }

  /** Whether a span was cut off from outside: by a caller's deadline, or by a failed sibling. */
  static boolean isInterrupted(SpanNode span) {
    return (span.isAbandoned() && reportsCutOff(error(span)))
        || span.span.detail().statusCode().equals("CANCELLED");
  }

  private static String error(SpanNode span) {
    return span.span.detail().statusCode() + span.type().exception() + span.span.detail().message();
  }

  static boolean isRejection(SpanNode call) {
    return call.type().isFailed()
        && (REJECTIONS.contains(call.span.detail().statusCode())
            || rejectsCredentials(call.span.detail().message()));
  }

  /**
   * Whether a call timed out within about its usual time. A callee that failed first has only
   * passed on a timeout. A poll's usual time is its timeout.
   */
  private static boolean isImpatient(SpanNode call, long usualNanos) {
    SpanDetail detail = call.span.detail();
    return 2 * call.span.durationNanos() <= usualNanos
        && !call.isEntry()
        && NO_RESPONSE.contains(detail.statusCode())
        && !lacksConnection(call)
        && TIMEOUT.matcher(error(call)).find()
        && call.callee().stream()
            .allMatch(callee -> callee.outlasts(call) || !callee.type().isFailed());
  }

  static boolean lacksConnection(SpanNode call) {
    return call.type().isFailed()
        && call.callee().isEmpty()
        && reportsEmptyPool(call.span.detail().message());
  }

  static boolean reportsEmptyPool(String message) {
    return POOL_FAILURE.matcher(message).find();
  }

  /** A hung callee handles its backlog when it resumes, and fails because the callers have left. */
  private static boolean startsAfter(ServiceRequest callee, SpanNode call, long usualNanos) {
    return call.span.durationNanos() > usualNanos
        && callee.startUnixNanos() > call.span.endUnixNanos();
  }

  static boolean rejectsCredentials(String message) {
    return LOGIN_FAILURE.matcher(message).find();
  }

  private static boolean hasFailure(ServiceRequest callee) {
    return callee.entry().type().isFailed() || callee.hasFailedDependency();
  }

  private static Optional<CallFailure> ofTimeout(
      SpanNode call, ServiceRequest callee, long usualNanos) {
    long nanos = call.span.durationNanos();
    long calleeNanos = callee.entry().span.durationNanos();
    if (!callee.entry().outlasts(call)) {
      return Optional.empty();
    }

    boolean waitsForDependency =
        !startsAfter(callee, call, usualNanos) && 2 * (calleeNanos - callee.selfNanos()) > nanos;
    return waitsForDependency ? Optional.empty() : Optional.of(UNANSWERED);
  }
}
