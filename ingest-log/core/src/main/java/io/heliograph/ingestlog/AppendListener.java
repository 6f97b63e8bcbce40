package io.heliograph.ingestlog;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;

/** Receives the result of an append. */
@FunctionalInterface
public interface AppendListener {

  /**
   * Called once per append; successful appends are reported in position order. Runs on the log's
   * own thread, or inside {@link IngestLog#append} if the result is known immediately, so it must
   * be fast, must not block and must not throw.
   */
  void completed(AppendResult result);

  /**
   * Combines the results of {@code count} appends. After the last, it reports the first rejection
   * to {@code listener}, or else the last success with the sum of all verdicts.
   */
  static AppendListener ofAll(int count, AppendListener listener) {
    AtomicInteger remaining = new AtomicInteger(count);
    AtomicReference<AppendResult> worst = new AtomicReference<>();
    return result -> {
      worst.accumulateAndGet(
          result,
          (known, next) ->
              switch (known) {
                case null -> next;
                case AppendResult.Rejected _ -> known;
                case AppendResult.Appended first ->
                    next instanceof AppendResult.Appended last
                        ? new AppendResult.Appended(
                            last.position(), first.verdict().plus(last.verdict()))
                        : next;
              });
      if (remaining.decrementAndGet() == 0) {
        listener.completed(worst.get());
      }
    };
  }
}
