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
  private static final DeliveryResult TAKEN = DeliveryResult.accepted("");
  private static final DeliveryResult AWAY = DeliveryResult.failed("");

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
  private String answer(DeliveryResult answer, String... meanwhile) {
    now += Math.max(0, queue.delayNanos(now));
    OutboxQueue.Waiting<Text> next = queue.next();
    add(meanwhile);
    queue.onResult(next, answer, now);
    return next.pendingNotification().text + " at " + now / SECOND;
  }

  private List<String> rest(DeliveryResult answer) {
    List<String> all = new ArrayList<>();
    while (!queue.isEmpty()) {
      all.add(answer(answer));
    }
    return all;
  }

  @Test
  void receiverThatAnswers_getsAllInOrder() {
    add("a1", "b1", "a2");
    assertThat(rest(TAKEN)).containsExactly("a1 at 0", "b1 at 0", "a2 at 0");
  }

  @Test
  void pauses_growToEightSeconds_untilItIsGivenUp() {
    add("a");
    assertThat(rest(AWAY))
        .containsExactly("a at 0", "a at 1", "a at 3", "a at 7", "a at 15", "a at 23");
    assertThat(dropped).containsExactly("a");
  }

  @Test
  void newParcel_waitsNeitherForAPauseNorForTheBacklog() {
    add("a1", "b1", "a2", "c1");
    answer(AWAY);
    add("d1");
    assertThat(answer(TAKEN)).isEqualTo("d1 at 0");
    assertThat(answer(TAKEN, "e1", "b2")).isEqualTo("c1 at 0");
    assertThat(rest(TAKEN)).containsExactly("e1 at 0", "b1+b2 at 0", "a1+a2 at 0");
  }

  @Test
  void whatComesDuringARequestThatFails_goesAtOnce_andOvertakesNothingOfItsKey() {
    add("a1");
    answer(AWAY, "a2");
    assertThat(rest(TAKEN)).containsExactly("a1+a2 at 0");
  }

  @Test
  void retryAfter_holdsNewParcelsToo() {
    add("a");
    answer(AWAY.retryAfter("30", Instant.EPOCH));
    add("b");
    assertThat(rest(TAKEN)).containsExactly("b at 30", "a at 30");
  }

  @Test
  void parcelThatAlwaysFails_holdsUpNoOther() {
    add("a");
    answer(AWAY);
    add("p");
    assertThat(List.of(answer(AWAY), answer(AWAY), answer(TAKEN)))
        .containsExactly("p at 0", "p at 2", "a at 6");
  }

  @Test
  void fullQueue_dropsTheOldest_andWhatIsRejectedIsNotRepeated() {
    add("a", "b", "c", "d", "e", "f");
    answer(DeliveryResult.rejected(""));
    assertThat(dropped).containsExactly("a", "b");
    assertThat(rest(TAKEN)).hasSize(4);
  }

  @Test
  void partialDelivery_isRetried_andDelaysNoOtherParcel() {
    add("a", "b", "c");
    DeliveryResult partial = DeliveryResult.partlyTaken("");
    assertThat(List.of(answer(partial), answer(partial), answer(partial)))
        .containsExactly("a at 0", "b at 0", "c at 0");
    assertThat(List.of(answer(TAKEN), answer(TAKEN), answer(TAKEN)))
        .containsExactly("c at 4", "b at 4", "a at 4");
    assertThat(dropped).isEmpty();
  }
}
