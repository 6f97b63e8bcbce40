package io.heliograph.alerting.delivery;

import io.heliograph.alerting.message.NotificationMessage;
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
 * The result of sending a test message to a receiver.
 *
 * @param isDelivered whether the receiver accepted the message
 * @param response the status code, or the reason that there was no response
 */
public record ReceiverTestResult(boolean isDelivered, String response) {

  /**
   * Sends a message once. At PagerDuty, the resulting alert is resolved immediately.
   *
   * @param tls the TLS context; empty for the JVM's default trust store
   * @param timeout the overall timeout
   */
  public static ReceiverTestResult run(
      Destination destination, NotificationMessage test, Optional<SSLContext> tls, Duration timeout)
      throws InterruptedException {
    try (Channel channel = Channel.open(destination, timeout, tls)) {
      FutureTask<DeliveryResult> result = new FutureTask<>(() -> send(destination, channel, test));
      Thread.ofVirtual().name("receiver-trial").start(result);
      return await(result, timeout);
    }
  }

  private static DeliveryResult send(
      Destination destination, Channel channel, NotificationMessage test)
      throws InterruptedException {
    DeliveryResult result = channel.send(test);
    if (result.isAccepted() && destination instanceof Destination.PagerDuty) {
      DeliveryResult end = channel.send(test.with(List.of()));
      return end.isAccepted()
          ? result
          : DeliveryResult.rejected("triggered, but not resolved: " + end.text());
    }
    return result;
  }

  /** Applies the overall timeout; the clients only time out individual steps. */
  private static ReceiverTestResult await(Future<DeliveryResult> pending, Duration timeout)
      throws InterruptedException {
    try {
      DeliveryResult result = pending.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
      return new ReceiverTestResult(result.isComplete(), result.text());
    } catch (TimeoutException e) {
      return new ReceiverTestResult(false, "no response within " + timeout.toSeconds() + " s");
    } catch (ExecutionException e) {
      return new ReceiverTestResult(false, String.valueOf(e.getCause()));
    } finally {
      pending.cancel(true);
    }
  }
}
