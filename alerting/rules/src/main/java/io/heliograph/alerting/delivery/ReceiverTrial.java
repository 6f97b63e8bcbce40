package io.heliograph.alerting.delivery;

import io.heliograph.alerting.message.Message;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import javax.net.ssl.SSLContext;

/**
 * A receiver's answer to a test message.
 *
 * @param isDelivered whether it took the message
 * @param answer its status code, or why there is no response
 */
public record ReceiverTrial(boolean isDelivered, String answer) {

  /**
   * Sends a message once. The alert that it opens at PagerDuty is resolved at once.
   *
   * @param tls of the connections; empty for what Java trusts by itself
   * @param patience how long it may take
   */
  public static ReceiverTrial run(
      Destination destination, Message test, Optional<SSLContext> tls, Duration patience)
      throws InterruptedException {
    try (Channel channel = Channel.open(destination, patience, tls)) {
      FutureTask<Answer> answer = new FutureTask<>(() -> send(destination, channel, test));
      Thread.ofVirtual().name("receiver-trial").start(answer);
      return await(answer, patience);
    }
  }

  private static Answer send(Destination destination, Channel channel, Message test)
      throws InterruptedException {
    Answer answer = channel.send(test);
    if (answer.isTaken() && destination instanceof Destination.PagerDuty) {
      Answer end = channel.send(test.with(List.of()));
      return end.isTaken() ? answer : Answer.refused("triggered, but not resolved: " + end.text());
    }
    return answer;
  }

  /** The clients bound the time of each step, this the time of all. */
  private static ReceiverTrial await(Future<Answer> pending, Duration patience)
      throws InterruptedException {
    try {
      Answer answer = pending.get(patience.toMillis(), TimeUnit.MILLISECONDS);
      return new ReceiverTrial(answer.isComplete(), answer.text());
    } catch (TimeoutException e) {
      return new ReceiverTrial(false, "no answer within " + patience.toSeconds() + " s");
    } catch (ExecutionException e) {
      return new ReceiverTrial(false, String.valueOf(e.getCause()));
    } finally {
      pending.cancel(true);
    }
  }
}
