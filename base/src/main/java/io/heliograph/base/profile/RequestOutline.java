package io.heliograph.base.profile;

import io.heliograph.base.profile.wire.Budget;
import io.heliograph.base.profile.wire.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.stream.LongStream;

/**
 * The facts about a payload that a receiver needs, read without its dictionary.
 *
 * @param items the number of samples. A snapshot without samples counts as one, because it is
 *     stored too
 * @param unixNanos for each profile, the times that it and its samples state; empty if none do
 */
public record RequestOutline(long items, List<LongSummaryStatistics> unixNanos) {
  /** Reads a payload of {@link RequestEncoder}, or some of its resources. */
  public static RequestOutline of(byte[] payload, int offset, int length) {
    long items = 0;
    List<LongSummaryStatistics> times = new ArrayList<>();
    Message request = new Message(payload, offset, length, Budget.unlimited());
    for (Message resource : request.messages(RequestFields.RESOURCES)) {
      for (Message scope : resource.messages(RequestFields.SCOPES)) {
        for (Message profile : scope.messages(RequestFields.PROFILES)) {
          items += Math.max(1, profile.numbers(RequestFields.VALUES).length);
          times.add(
              LongStream.concat(
                      LongStream.of(profile.number(RequestFields.START)),
                      LongStream.of(profile.fixeds(RequestFields.TIMES)))
                  .filter(time -> time != 0)
                  .summaryStatistics());
        }
      }
    }
    return new RequestOutline(items, List.copyOf(times));
  }
}
