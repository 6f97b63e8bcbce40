package io.heliograph.alerting.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.alerting.message.NotificationMessage;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests the order and timing of pending notifications, on a simulated clock. */
class OutboxQueueTest {

  private static final long SECOND = 1_000_000_000;
  private static final DeliveryResult ACCEPTED = DeliveryResult.accepted("");
  private static final DeliveryResult UNAVAILABLE = DeliveryResult.failed("");

  /** The key is the first letter. */
  private record Text(String text) implements PendingNotification<Text> {
    @Override
    public String key() {
      return text.substring(0, 1);
    }

    @Override
    public NotificationMessage message() {
      return Messages.of();
    }

    @Override
    public Text after(Text earlier) {
      return new Text(earlier.text + "+" + text);
    }

    @Override
    public boolean isWanted() {
      return true;
    }

    @Override
    public void onAccepted() {}
  }

  private final List<String> dropped = new ArrayList<>();
  private final OutboxQueue<Text> queue =
      new OutboxQueue<>(
          new DeliveryPolicy(Duration.ofSeconds(1), Duration.ofSeconds(1), 6, 5),
          pendingNotification -> dropped.add(pendingNotification.text));
  private long now;

  private void add(String... texts) {
    Stream.of(texts).map(Text::new).forEach(queue::add);
  }

  /** Waits for the next pending notification and responds to it. */
  private String respond(DeliveryResult result, String... meanwhile) {
    now += Math.max(0, queue.delayNanos(now));
    OutboxQueue.Waiting<Text> next = queue.next();
    add(meanwhile);
    queue.onResult(next, result, now);
    return next.pendingNotification().text + " at " + now / SECOND;
  }

  private List<String> rest(DeliveryResult result) {
    List<String> all = new ArrayList<>();
    while (!queue.isEmpty()) {
      all.add(respond(result));
    }
    return all;
  }

  @Test
  void availableReceiver_getsAllNotificationsInOrder() {
    add("a1", "b1", "a2");
    assertThat(rest(ACCEPTED)).containsExactly("a1 at 0", "b1 at 0", "a2 at 0");
  }

  @Test
  void backoff_growsToEightSeconds_untilTheNotificationIsDropped() {
    add("a");
    assertThat(rest(UNAVAILABLE))
        .containsExactly("a at 0", "a at 1", "a at 3", "a at 7", "a at 15", "a at 23");
    assertThat(dropped).containsExactly("a");
  }

  @Test
  void newNotification_skipsTheBackoffAndTheBacklog() {
    add("a1", "b1", "a2", "c1");
    respond(UNAVAILABLE);
    add("d1");
    assertThat(respond(ACCEPTED)).isEqualTo("d1 at 0");
    assertThat(respond(ACCEPTED, "e1", "b2")).isEqualTo("c1 at 0");
    assertThat(rest(ACCEPTED)).containsExactly("e1 at 0", "b1+b2 at 0", "a1+a2 at 0");
  }

  @Test
  void notificationQueuedDuringAFailedRequest_isSentImmediately_inOrderPerKey() {
    add("a1");
    respond(UNAVAILABLE, "a2");
    assertThat(rest(ACCEPTED)).containsExactly("a1+a2 at 0");
  }

  @Test
  void retryAfter_alsoDelaysNewNotifications() {
    add("a");
    respond(UNAVAILABLE.retryAfter("30", Instant.EPOCH));
    add("b");
    assertThat(rest(ACCEPTED)).containsExactly("b at 30", "a at 30");
  }

  @Test
  void notificationThatAlwaysFails_doesNotBlockOthers() {
    add("a");
    respond(UNAVAILABLE);
    add("p");
    assertThat(List.of(respond(UNAVAILABLE), respond(UNAVAILABLE), respond(ACCEPTED)))
        .containsExactly("p at 0", "p at 2", "a at 6");
  }

  @Test
  void fullQueue_dropsTheOldest_andRejectionsAreNotRetried() {
    add("a", "b", "c", "d", "e", "f");
    respond(DeliveryResult.rejected(""));
    assertThat(dropped).containsExactly("a", "b");
    assertThat(rest(ACCEPTED)).hasSize(4);
  }

  @Test
  void partialDelivery_isRetried_andDelaysNoOtherNotification() {
    add("a", "b", "c");
    DeliveryResult partial = DeliveryResult.partlyTaken("");
    assertThat(List.of(respond(partial), respond(partial), respond(partial)))
        .containsExactly("a at 0", "b at 0", "c at 0");
    assertThat(List.of(respond(ACCEPTED), respond(ACCEPTED), respond(ACCEPTED)))
        .containsExactly("c at 4", "b at 4", "a at 4");
    assertThat(dropped).isEmpty();
  }
}
