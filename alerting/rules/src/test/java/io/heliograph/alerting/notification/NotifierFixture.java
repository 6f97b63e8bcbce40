package io.heliograph.alerting.notification;

import static java.util.Objects.requireNonNull;

import com.google.common.collect.HashBasedTable;
import com.google.common.collect.Table;
import io.heliograph.alerting.delivery.DeliveryPolicy;
import io.heliograph.alerting.delivery.Destination;
import io.heliograph.alerting.delivery.ReceiverAddress;
import io.heliograph.alerting.delivery.Secret;
import io.heliograph.alerting.delivery.TrackingReceiver;
import io.heliograph.alerting.message.UiLinks;
import io.heliograph.promql.syntax.LabelMatcher;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;

/** A tenant's notifier with receivers on loopback, on a simulated clock. */
final class NotifierFixture implements AutoCloseable {

  enum ReceiverType {
    WEBHOOK,
    ALERTMANAGER,
    SLACK,
    TEAMS,
    PAGERDUTY;

    Destination at(String url) {
      ReceiverAddress address = ReceiverAddress.of(url, UnaryOperator.identity());
      return switch (this) {
        case WEBHOOK -> new Destination.Webhook(address);
        case ALERTMANAGER -> new Destination.Alertmanager(address);
        case SLACK -> new Destination.Slack(address);
        case TEAMS -> new Destination.Teams(address);
        case PAGERDUTY ->
            new Destination.PagerDuty(address, new Secret("key", UnaryOperator.identity()));
      };
    }
  }

  final MemoryReceipts receipts = new MemoryReceipts();
  private final AtomicLong clock;
  private final Map<Integer, Long> openedAt = new TreeMap<>();
  private final List<TrackingReceiver> mocks = new ArrayList<>();
  private final Table<String, String, ReceiverDraft> receivers = HashBasedTable.create();

  /** The open incidents, which a restarted server resumes. */
  private final Map<Integer, IncidentNotice> open = new TreeMap<>();

  TenantNotifier notifier;

  NotifierFixture() {
    this(Instant.parse("2026-03-01T00:00:00Z"));
  }

  NotifierFixture(Instant startTime) {
    clock = new AtomicLong(startTime.toEpochMilli());
    notifier = start();
  }

  private TenantNotifier start() {
    DeliveryPolicy delivery =
        new DeliveryPolicy(Duration.ofSeconds(30), Duration.ofSeconds(1), () -> now() * 1_000_000);
    NotifierConfig config =
        new NotifierConfig(
            List.of(),
            new TreeMap<>(Map.of("site", "x")),
            URI.create("http://here"),
            delivery,
            Optional.empty());
    return new TenantNotifier(
        Notifier.open(config),
        new UiLinks(config.externalUrl(), ""),
        receipts,
        (_, alert) -> alert);
  }

  long now() {
    return clock.get();
  }

  static Route severity(String value) {
    LabelMatcher matcher = new LabelMatcher("severity", LabelMatcher.Kind.EQUAL, value);
    return Route.of(List.of(matcher), List.of(), Duration.ZERO, Duration.ZERO, List.of());
  }

  static Route groupedBy(String label) {
    return Route.of(List.of(), List.of(label), Duration.ZERO, Duration.ZERO, List.of());
  }

  /** Adds or replaces a receiver of the tenant. */
  TrackingReceiver receiver(String name, ReceiverType type, Route... routes) throws IOException {
    return teamReceiver("", name, type, routes);
  }

  TrackingReceiver teamReceiver(String team, String name, ReceiverType type, Route... routes)
      throws IOException {
    mocks.add(new TrackingReceiver(this::now));
    use(team, name, new ReceiverDraft(type.at(mocks.getLast().url()), List.of(routes), false));
    return mocks.getLast();
  }

  void use(String team, String name, ReceiverDraft receiver) {
    receivers.put(team, name, receiver);
    loadReceivers();
  }

  private void loadReceivers() {
    receivers
        .rowMap()
        .forEach((team, own) -> (team.isEmpty() ? notifier : notifier.team(team)).use(own));
  }

  IncidentNotice incident(int number, String severity) {
    long start = openedAt.computeIfAbsent(number, _ -> now());
    return new IncidentNotice(
        "i" + number, "shop", severity, "alert-" + number, "", "", start, 0, "", "");
  }

  /** Opens or changes an incident. All have the same service. */
  void open(int number, String severity) {
    open.put(number, incident(number, severity));
    notifier.follow(incident(number, severity), now());
  }

  /** Opens or changes an incident, and drops those that have merged into it. */
  void open(int number, IncidentNotice incident) {
    open.values().removeIf(one -> incident.ids().contains(one.id()));
    open.put(number, incident);
    notifier.follow(incident, now());
  }

  void resolve(int number) {
    notifier.follow(requireNonNull(open.remove(number)).closed(now()), now());
  }

  /** Lets seconds pass one by one, each with all its requests. */
  void pass(int seconds) throws InterruptedException {
    for (int i = 0; i < seconds; i++) {
      skip(Duration.ofSeconds(1));
    }
  }

  void skip(Duration time) throws InterruptedException {
    notifier.flush();
    notifier.repeat(clock.addAndGet(time.toMillis()));
    notifier.flush();
  }

  /**
   * Replaces the server without warning. Its successor has only the receipts and open incidents.
   */
  void failOver() throws InterruptedException {
    notifier.flush();
    long epoch = receipts.epoch;
    kill();
    receipts.epoch = epoch + 1;
    notifier = start();
    loadReceivers();
    open.values().forEach(incident -> notifier.follow(incident, now()));
  }

  private void kill() {
    receipts.epoch = 0;
    notifier.repeat(now());
    notifier.close();
  }

  @Override
  public void close() {
    kill();
    mocks.forEach(TrackingReceiver::close);
  }
}
