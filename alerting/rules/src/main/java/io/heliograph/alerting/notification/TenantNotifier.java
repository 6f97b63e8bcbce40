package io.heliograph.alerting.notification;

import static java.util.Objects.requireNonNull;

import io.heliograph.alerting.delivery.DeliveryStatistics;
import io.heliograph.alerting.delivery.Outbox;
import io.heliograph.alerting.evaluation.Alert;
import io.heliograph.alerting.evaluation.AlertListener;
import io.heliograph.alerting.evaluation.RuleAlerts;
import io.heliograph.alerting.message.Pages;
import io.heliograph.alerting.message.ToldAlert;
import io.heliograph.alerting.query.Expression;
import io.heliograph.promql.series.Labels;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Tells of the alerts and incidents of one tenant, unless a silence covers them: the receivers of
 * the settings, and the receivers that people made. Of several servers the holder of the lease
 * tells what no other has delivered. Thread-safe.
 */
public final class TenantNotifier implements AlertListener, AutoCloseable {

  private final Notifier common;
  private final Pages pages;
  private final BiFunction<RuleAlerts, Alert, Alert> links;
  private final Dispatcher dispatcher;

  /** For this server's own alert, which needs no lease. */
  private final Dispatcher local;

  /** By ID: the incidents that nobody will {@linkplain #tell tell} of again until they change. */
  private final Map<String, IncidentNotice> followed = new ConcurrentHashMap<>();

  private volatile List<Silence> silences = List.of();

  /** By the name of the document. */
  private volatile Map<String, Outbox<Notification>> outboxes = Map.of();

  /**
   * @param common has the receivers of the settings; not closed with this
   * @param links gives an alert the links to its incident, when it is told
   */
  public TenantNotifier(
      Notifier common, Pages pages, Receipts receipts, BiFunction<RuleAlerts, Alert, Alert> links) {
    this.common = common;
    this.pages = pages;
    this.links = links;
    BiPredicate<Labels, Long> isSilenced =
        (labels, unixMillis) -> covering(labels, unixMillis).isPresent();
    this.dispatcher =
        new Dispatcher(
            new Notification.Tenant(pages, common.config().externalLabels(), receipts), isSilenced);
    this.local =
        new Dispatcher(
            new Notification.Tenant(pages, common.config().externalLabels(), new NoReceipts()),
            isSilenced);
    subscribe(ofSettings());
  }

  private void subscribe(List<Dispatcher.Receiver> receivers) {
    dispatcher.use(receivers);
    // The receivers of the settings get the server's alert once, from the default tenant. It shares
    // no group with rules, because resolving it would resolve them at PagerDuty.
    local.use(
        receivers.stream()
            .filter(receiver -> !receiver.owner().isEmpty() || pages.tenant().isEmpty())
            .map(receiver ->
                new Dispatcher.Receiver(
                    receiver.owner(),
                    receiver.outbox(),
                    receiver.routes().andThen(route -> route.map(Route::ungrouped))))
            .toList());
  }

  private List<Dispatcher.Receiver> ofSettings() {
    return common.outboxes().stream()
        .map(outbox -> new Dispatcher.Receiver("", outbox, _ -> Optional.of(Route.EVERYTHING)))
        .toList();
  }

  /** Goes over to other silences. */
  public void silence(List<Silence> all) {
    silences = List.copyOf(all);
  }

  /**
   * Goes over to other receivers that people made. New receivers are told of all firing alerts.
   *
   * @param drafts by the name of the document
   */
  public synchronized void use(Map<String, ReceiverDraft> drafts) {
    Map<String, Outbox<Notification>> earlier = new HashMap<>(outboxes);
    Map<String, Outbox<Notification>> next = new HashMap<>();
    List<Dispatcher.Receiver> receivers = new ArrayList<>(ofSettings());
    List<ReceiverDraft> all = List.copyOf(drafts.values());
    drafts.forEach((name, draft) -> {
      Outbox<Notification> known = earlier.get(name);
      boolean isSame = known != null && known.destination().equals(draft.destination());
      Outbox<Notification> outbox =
          isSame
              ? requireNonNull(earlier.remove(name))
              : common.config().outbox(draft.destination());
      next.put(name, outbox);
      receivers.add(new Dispatcher.Receiver(name, outbox, labels -> draft.route(labels, all)));
    });
    outboxes = Map.copyOf(next);
    subscribe(receivers);
    // A receiver that answers slowly must not hold up the others.
    earlier.values().forEach(gone -> Thread.ofVirtual().start(gone::close));
  }

  @Override
  public void onQuiet(RuleAlerts none) {
    onAlerts(none);
  }

  @Override
  public void onAlerts(RuleAlerts alerts) {
    Expression expression = alerts.rule().expression();
    dispatcher.put(
        Subject.of(alerts, alert -> ToldAlert.of(links.apply(alerts, alert), expression, pages)));
  }

  /** Tells of an incident as it is now. An open one has to be given every few seconds. */
  public void tell(IncidentNotice incident, long unixMillis) {
    dispatcher.put(Subject.of(incident, pages, unixMillis));
  }

  /** Notifies of this server's log outage. Must be called every few seconds while it lasts. */
  public void notifyOutage(OutageNotice outage, long unixMillis) {
    local.put(Subject.of(outage, pages, unixMillis));
  }

  /** As {@link #tell}, for a caller who comes back only when the incident changes or closes. */
  public void follow(IncidentNotice incident, long unixMillis) {
    followed.compute(incident.id(), (_, _) -> stillOpen(incident, unixMillis));
  }

  private @Nullable IncidentNotice stillOpen(IncidentNotice incident, long unixMillis) {
    tell(incident, unixMillis);
    return incident.isClosed() ? null : incident;
  }

  /** Tells what has become due between evaluations. To be called every second. */
  public void repeat(long unixMillis) {
    for (String id : followed.keySet()) {
      followed.computeIfPresent(id, (_, incident) -> stillOpen(incident, unixMillis));
    }
    dispatcher.repeat(unixMillis);
    local.repeat(unixMillis);
  }

  /** The name of a silence that covers labels; empty if what has them is told. */
  public Optional<String> silence(Map<String, String> labels, long unixMillis) {
    return covering(Labels.of(labels), unixMillis);
  }

  private Optional<String> covering(Labels labels, long unixMillis) {
    return silences.stream()
        .filter(silence -> silence.covers(labels, unixMillis))
        .map(Silence::name)
        .findFirst();
  }

  /** How telling the receivers goes that people made. */
  public List<DeliveryStatistics> statistics() {
    return outboxes.values().stream().map(Outbox::statistics).toList();
  }

  /** Tells what waits for the receivers that people made. Idempotent. */
  @Override
  public void close() {
    outboxes.values().forEach(Outbox::close);
  }
}
