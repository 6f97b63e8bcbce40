package io.heliograph.alerting.notification;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.alerting.delivery.TrackingReceiver;
import io.heliograph.alerting.delivery.TrackingReceiver.Behavior;
import io.heliograph.alerting.delivery.TrackingReceiver.Request;
import io.heliograph.alerting.notification.NotifierFixture.ReceiverType;
import io.heliograph.testkit.Rounds;
import io.heliograph.testkit.Seeds;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A notification arrives after its receiver's recovery, and users learn of the failure. */
@Timeout(60)
class FailingReceiverTest {

  @AutoClose private final NotifierFixture server = new NotifierFixture();

  @ParameterizedTest
  @EnumSource
  void rejectedAlertAndResolution_arriveAfterTheRepair(ReceiverType type) throws Exception {
    TrackingReceiver receiver = server.receiver("r", type);
    server.open(1, "warning");
    server.pass(1);
    receiver.behave(Behavior.FORBID);
    server.resolve(1);
    server.open(2, "warning");
    server.pass(90);
    assertThat(receiver.firing()).containsExactly("alert-1");

    server.skip(Duration.ofDays(3));
    receiver.behave(Behavior.ACCEPT);
    server.pass(34);
    assertThat(receiver.firing()).containsExactly("alert-2");
  }

  @Test
  void alertWhoseResponseWasLost_isResolvedByALeaderThatNeverSawIt() throws Exception {
    TrackingReceiver pager = server.receiver("r", ReceiverType.PAGERDUTY);
    pager.behave(Behavior.LOSE_RESPONSE);
    server.open(1, "critical");
    server.pass(1);
    pager.behave(Behavior.FAIL);
    server.resolve(1);
    server.pass(20);
    server.failOver();
    assertThat(pager.firing()).containsExactly("alert-1");

    pager.behave(Behavior.ACCEPT);
    server.pass(1);
    assertThat(pager.firing()).isEmpty();
  }

  @Test
  void resolutionsThatFailJustBeforeAKill_areSentByTheNextLeader() throws Exception {
    TrackingReceiver webhook = server.receiver("r", ReceiverType.WEBHOOK);
    server.open(1, "warning");
    server.open(2, "warning");
    server.pass(1);
    webhook.behave(Behavior.FAIL);
    server.resolve(1);
    server.pass(1);
    server.resolve(2);
    server.pass(1);
    server.failOver();
    webhook.behave(Behavior.ACCEPT);
    server.pass(1);

    assertThat(webhook.firing()).isEmpty();
  }

  @Test
  void correctedAddress_getsTheUndeliveredResolutions() throws Exception {
    TrackingReceiver wrong = server.receiver("r", ReceiverType.PAGERDUTY);
    server.open(1, "critical");
    server.pass(1);
    wrong.behave(Behavior.FORBID);
    server.resolve(1);
    server.pass(1);

    TrackingReceiver corrected = server.receiver("r", ReceiverType.PAGERDUTY);
    server.pass(1);
    assertThat(corrected.requests())
        .map(Request::body)
        .containsExactly(wrong.requests().getLast().body());
  }

  @Test
  void resolutionThatFailsForAWeek_isDroppedAndCounted() throws Exception {
    server.receiver("r", ReceiverType.WEBHOOK).behave(Behavior.FORBID);
    server.open(1, "warning");
    server.open(2, "warning");
    server.pass(1);
    server.resolve(1);
    server.skip(Duration.ofDays(7));
    server.pass(70);
    assertThat(server.notifier.statistics())
        .singleElement()
        .matches(counts -> counts.dropped() == 1 && counts.waiting() == 1 && counts.failed() > 0);
  }

  @Test
  void lastingFailure_isReportedToItsTeamAndTheTenant_onceAcrossLeaders() throws Exception {
    TrackingReceiver failing = server.teamReceiver("shop", "chat", ReceiverType.WEBHOOK);
    List<TrackingReceiver> concerned =
        List.of(
            server.teamReceiver(
                "shop", "pager", ReceiverType.WEBHOOK, NotifierFixture.severity("critical")),
            server.receiver("operators", ReceiverType.WEBHOOK));
    TrackingReceiver stranger = server.teamReceiver("risk", "other", ReceiverType.WEBHOOK);
    failing.behave(Behavior.FORBID);
    long since = server.now();
    server.notifier.team("shop").follow(server.incident(1, "warning"), since);
    server.pass(29);
    assertThat(server.notifier.failures()).isEmpty();

    server.pass(1);
    server.failOver();
    server.pass(20);
    assertThat(server.notifier.failures())
        .containsExactly(new ReceiverFailure("chat", "shop", since, "status 403"));
    assertThat(concerned)
        .allSatisfy(one ->
            assertThat(one.firing())
                .containsExactly("Notifications to the receiver chat fail: status 403"));

    failing.behave(Behavior.ACCEPT);
    server.notifier.team("shop").follow(server.incident(1, "warning"), server.now());
    server.pass(1);
    assertThat(server.notifier.failures()).isEmpty();
    assertThat(concerned).allMatch(one -> one.firing().isEmpty() && one.requests().size() == 2);
    assertThat(stranger.requests()).isEmpty();
    assertThat(failing.requests())
        .noneMatch(one -> one.body().contains(ReceiverFailure.ALERT_NAME));
  }

  @Test
  @Tag("slow")
  void afterRandomFailuresAndLeaders_eachReceiverHasTheServersView() throws Exception {
    var random = Seeds.random("receiver failures");
    List<TrackingReceiver> receivers = new ArrayList<>();
    for (ReceiverType type : ReceiverType.values()) {
      receivers.add(server.receiver(type.name(), type));
    }
    List<Integer> open = new ArrayList<>();
    List<Behavior> behaviors =
        Stream.of(Behavior.values()).filter(one -> one != Behavior.HANG).toList();
    int opened = 0;
    for (int round = 0; round < Rounds.of(4, 100); round++) {
      for (int step = 0; step < 6; step++) {
        receivers.forEach(one -> one.behave(behaviors.get(random.nextInt(behaviors.size()))));
        if (random.nextInt(5) < open.size()) {
          server.resolve(open.remove(/* index */ random.nextInt(open.size())));
        } else {
          open.add(++opened);
          server.open(opened, random.nextBoolean() ? "critical" : "warning");
        }
        server.pass(random.nextInt(20, 40));
        if (random.nextInt(3) == 0) {
          server.failOver();
        }
      }
      receivers.forEach(one -> one.behave(Behavior.ACCEPT));
      server.pass(400);
      List<String> expected = open.stream().map(number -> "alert-" + number).sorted().toList();
      assertThat(receivers).map(TrackingReceiver::firing).containsOnly(expected);
    }
  }
}
