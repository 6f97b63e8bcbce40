package io.heliograph.alertingruntime.rules;

import io.grpc.Status;
import io.heliograph.base.file.CapacityExceededException;
import io.heliograph.base.warning.Warning;
import io.heliograph.query.call.Call;
import io.heliograph.storage.budget.SearchBudgetExceededException;
import io.heliograph.storage.budget.Truncation;
import java.util.Collection;
import java.util.Optional;

/**
 * Makes a rule's truncated query fail. The stores return what they have read by then, with a
 * warning. But a count of 210 in place of 478 would fire a "below 300" rule, and resolve an "above
 * 300" rule. Even a value that passes an "above" threshold is no proof, since it can be a ratio.
 */
final class QueryLimits {

  private QueryLimits() {}

  /**
   * @param warnings those of the call's queries so far
   * @throws SearchBudgetExceededException if a limit has truncated one of them, on any shard
   */
  static void check(Call call, Collection<Warning> warnings) {
    Optional<Warning> reason = reason(warnings).or(() -> reason(call.shards().warnings()));
    if (reason.isPresent()) {
      throw new SearchBudgetExceededException(reason.get());
    }
  }

  /** The first warning that reports a limit. */
  static Optional<Warning> reason(Collection<Warning> warnings) {
    return warnings.stream().filter(Truncation::isLimit).findFirst();
  }

  /** Whether a query failed at a limit, by itself or in {@link #check}. */
  static boolean isLimit(RuntimeException failure) {
    Status.Code code = Status.fromThrowable(failure).getCode();
    return failure instanceof SearchBudgetExceededException
        || failure instanceof CapacityExceededException
        || code == Status.Code.RESOURCE_EXHAUSTED
        || code == Status.Code.DEADLINE_EXCEEDED;
  }
}
