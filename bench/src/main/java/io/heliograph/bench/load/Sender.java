package io.heliograph.bench.load;

import io.heliograph.bench.data.Requests;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

/** Sends its requests sequentially. Confined to its thread until that thread has ended. */
final class Sender implements Callable<@Nullable Void> {

  private static final long RETRY_MILLIS = 20;
  private static final int SIGNIFICANT_DIGITS = 3;

  private final Requests source;
  private final OtlpTarget target;
  private final int senderIndex;
  private final int[] requests;
  private final SendPace pace;
  private final Histogram ackNanos = new Histogram(SIGNIFICANT_DIGITS);
  private long sent;
  private long items;
  private long bytes;
  private long throttled;

  Sender(Requests source, OtlpTarget target, int senderIndex, int[] requests, SendPace pace) {
    this.source = source;
    this.target = target;
    this.senderIndex = senderIndex;
    this.requests = requests;
    this.pace = pace;
  }

  @Override
  public @Nullable Void call() throws IOException, InterruptedException {
    do {
      for (int request : requests) {
        if (pace.isOver()) {
          return null;
        }
        send(request);
      }
    } while (pace.repeats());
    return null;
  }

  private void send(int request) throws IOException, InterruptedException {
    byte[] payload = source.request(request);
    long dueNanos = pace.awaitDue(source.items(request));
    while (target.send(source.signal(), payload, senderIndex) == OtlpTarget.Outcome.THROTTLED) {
      if (pace.isOver()) {
        return;
      }
      throttled++;
      TimeUnit.MILLISECONDS.sleep(RETRY_MILLIS);
    }
    ackNanos.recordValue(System.nanoTime() - dueNanos);
    sent++;
    items += source.items(request);
    bytes += payload.length;
  }

  /** Returns the combined report of finished senders. */
  static LoadReport report(List<Sender> senders, long elapsedNanos) {
    Histogram all = new Histogram(SIGNIFICANT_DIGITS);
    senders.forEach(sender -> all.add(sender.ackNanos));
    return new LoadReport(
        senders.stream().mapToLong(sender -> sender.sent).sum(),
        senders.stream().mapToLong(sender -> sender.items).sum(),
        senders.stream().mapToLong(sender -> sender.bytes).sum(),
        senders.stream().mapToLong(sender -> sender.throttled).sum(),
        elapsedNanos,
        all);
  }
}
