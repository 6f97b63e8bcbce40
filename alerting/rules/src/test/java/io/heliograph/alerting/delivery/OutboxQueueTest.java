package io.heliograph.alerting.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the order and timing of due groups, on a simulated clock. */
class OutboxQueueTest {

  private static final long SECOND = 1_000_000_000;
  private static final DeliveryResult ACCEPTED = DeliveryResult.accepted("");
  private static final DeliveryResult UNAVAILABLE = DeliveryResult.failed("");
  private static final DeliveryResult REJECTED = DeliveryResult.rejected("");
  private static final ReceiverAddress ADDRESS =
      ReceiverAddress.of("http://127.0.0.1", UnaryOperator.identity());

  private final MessageSource source = new NoMessages();
  private OutboxQueue queue = queue("webhook");
  private long now;

  private static final class NoMessages implements MessageSource {
    @Override
    public Optional<PendingNotification> compose(List<String> groupIds) {
      return Optional.empty();
    }
  }

  private static OutboxQueue queue(String type) {
    Secret none = new Secret("", UnaryOperator.identity());
    Destination destination =
        switch (type) {
          case "slack" -> new Destination.Slack(ADDRESS);
          case "teams" -> new Destination.Teams(ADDRESS);
          case "pagerduty" -> new Destination.PagerDuty(ADDRESS, none);
          case "mail" ->
              new Destination.Mail(ADDRESS, "a@x", List.of("b@x"), "", none, Optional.empty());
          default -> new Destination.Webhook(ADDRESS);
        };
    return new OutboxQueue(destination, DeliveryPolicy.DEFAULT);
  }

  /** A group is urgent if its ID ends with an exclamation mark. */
  private void add(String... ids) {
    Stream.of(ids).forEach(id -> queue.put(source, id, id.endsWith("!"), 1));
  }

  /** Waits for the next message and responds to it. */
  private String respond(DeliveryResult result, String... meanwhile) {
    now = Math.max(now, queue.readyAt());
    OutboxQueue.Batch next = queue.next(now);
    add(meanwhile);
    queue.onResult(next, result, now);
    if (result.isComplete()) {
      next.groupIds().forEach(id -> queue.remove(next.source(), id));
    }
    return String.join("+", next.groupIds()) + " at " + now / SECOND;
  }

  private List<String> rest() {
    List<String> all = new ArrayList<>();
    while (queue.count() > 0) {
      all.add(respond(ACCEPTED));
    }
    return all;
  }

  @Test
  void availableReceiver_getsUrgentGroupsFirst_andTheOthersInOrder() {
    add("a", "b", "a", "c!");
    assertThat(rest()).containsExactly("c! at 0", "a at 0", "b at 0");
  }

  @Test
  void backoff_growsToEightSeconds_orTo32AfterRejections() {
    add("a");
    assertThat(Stream.generate(() -> respond(UNAVAILABLE)).limit(6))
        .containsExactly("a at 0", "a at 1", "a at 3", "a at 7", "a at 15", "a at 23");
    assertThat(Stream.generate(() -> respond(REJECTED)).limit(2))
        .containsExactly("a at 31", "a at 63");
    assertThat(rest()).containsExactly("a at 95");
  }

  @Test
  void newGroup_skipsTheBackoff_andItsSuccessReleasesTheOthers() {
    add("a", "b", "c");
    respond(UNAVAILABLE);
    assertThat(respond(UNAVAILABLE, "d")).isEqualTo("b at 1");
    assertThat(rest()).containsExactly("d at 1", "c at 1", "a at 1", "b at 2");
  }

  @Test
  void retryAfter_alsoDelaysNewGroups() {
    add("a");
    respond(UNAVAILABLE.retryAfter("30", Instant.EPOCH));
    add("b!");
    assertThat(rest()).containsExactly("b! at 30", "a at 30");
  }

  @Test
  void urgentGroupThatIsAlwaysRejected_doesNotBlockOthers() {
    add("p!", "a", "b", "c");
    assertThat(Stream.of(REJECTED, ACCEPTED, REJECTED, ACCEPTED, ACCEPTED).map(this::respond))
        .containsExactly("p! at 0", "a at 1", "p! at 1", "b at 2", "c at 2");
  }

  @Test
  void partialDelivery_isRetried_andDelaysNoOtherGroup() {
    add("a", "b");
    respond(DeliveryResult.partlyTaken(""));
    assertThat(rest()).containsExactly("b at 0", "a at 1");
  }

  @Test
  void groupsThatWouldQueue_shareASummary_afterTheUrgentOnes() {
    queue = queue("slack");
    add("a", "b");
    assertThat(rest()).containsExactly("a at 0", "b at 1");
    add("a", "b", "c", "d", "e", "f", "g", "x!", "y!");
    queue.put(new NoMessages(), "other source", false, 1);
    assertThat(rest())
        .containsExactly("x! at 2", "y! at 3", "a+b+c+d+e+f+g at 4", "other source at 5");
  }

  @Test
  void lastToken_isKeptForAnUrgentGroup_whichTakesTheOthersAlong() {
    queue = queue("teams");
    add("a", "b", "c");
    assertThat(rest()).containsExactly("a at 0", "b at 0", "c at 0");
    add("d");
    assertThat(queue.readyAt()).isEqualTo(15 * SECOND);
    add("x!");
    assertThat(rest()).containsExactly("x!+d at 0");
  }

  @ParameterizedTest
  @CsvSource({"slack, 1, 1", "teams, 25, 300", "pagerduty, 120, 60", "mail, 30, 60"})
  void endlessUrgentGroups_stayWithinTheVendorsLimit(String type, int limit, int seconds) {
    queue = queue(type);
    long[] times = new long[3 * limit];
    for (int i = 0; i < times.length; i++) {
      add(i + "!");
      respond(i % 7 == 0 ? UNAVAILABLE : ACCEPTED);
      times[i] = now;
      if (i >= limit) {
        assertThat(now - times[i - limit]).isBetween(seconds * SECOND, seconds * SECOND * 13 / 10);
      }
    }
  }

  @ParameterizedTest
  @CsvSource({"slack, p", "teams, p", "teams, p!", "mail, p!"})
  void groupThatIsAlwaysRejected_doesNotBlockTheRestOfASummary(String type, String rejected) {
    queue = queue(type);
    add(rejected);
    IntStream.range(0, 100).forEach(i -> add("g" + i));
    for (int request = 0; request < 60; request++) {
      now = Math.max(now, queue.readyAt());
      OutboxQueue.Batch next = queue.next(now);
      boolean isRejected = next.groupIds().contains(rejected);
      queue.onResult(next, isRejected ? REJECTED : ACCEPTED, now);
      if (!isRejected) {
        next.groupIds().forEach(id -> queue.remove(source, id));
      }
    }
    assertThat(queue.count()).isOne();
  }

  @Test
  void receiverThatRejectedEverything_getsOneGroupAndASummary() {
    queue = queue("slack");
    IntStream.range(0, 100).forEach(i -> add("g" + i));
    IntStream.range(0, 20).forEach(_ -> respond(REJECTED));
    assertThat(rest()).hasSize(2);
  }
}
