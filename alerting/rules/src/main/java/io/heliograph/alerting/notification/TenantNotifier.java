package io.heliograph.alerting.notification;

import static java.util.Objects.requireNonNull;

import com.google.common.collect.Iterables;
import io.heliograph.alerting.delivery.DeliveryStatistics;
import io.heliograph.alerting.delivery.Outbox;
import io.heliograph.alerting.evaluation.Alert;
import io.heliograph.alerting.evaluation.AlertListener;
import io.heliograph.alerting.evaluation.GroupStatus;
import io.heliograph.alerting.evaluation.RuleAlerts;
import io.heliograph.alerting.message.NotifiedAlert;
import io.heliograph.alerting.message.UiLinks;
import io.heliograph.alerting.notification.CauseLookup.Cause;
import io.heliograph.alerting.query.RuleExpression;
import io.heliograph.alerting.query.StoreExpression;
import io.heliograph.alerting.rulefile.RuleGroup;
import io.heliograph.alerting.rulefile.TeamLabel;
import io.heliograph.promql.series.Labels;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Sends one tenant's alerts and incidents, unless they are silenced, to the receivers from the
 * settings and to user-created receivers. In a cluster, the leader sends the notifications that no
 * other server has delivered. Thread-safe.
 */
public final class TenantNotifier implements AlertListener, AutoCloseable {

  /** A rule with a shorter evaluation delay does not wait for a root cause. */
  private static final Duration URGENT_DELAY = Duration.ofSeconds(5);

  private final Notifier common;
  private final UiLinks pages;
  private final Receipts receipts;
  private final BiFunction<RuleAlerts, Alert, Alert> links;
  private final NotificationDispatcher dispatcher;

  /** The dispatcher for this server's own alert, which needs no lease. */
  private final NotificationDispatcher local;

  /** By ID: open incidents that no caller passes to {@link #sendNotification} until they change. */
  private final Map<String, IncidentNotice> followed = new ConcurrentHashMap<>();

  private final Map<String, TenantNotifier> teams = new ConcurrentHashMap<>();

  private final LimitNotices limitNotices = new LimitNotices();

  private final DeliveryWatch watch;
  private final RemovedRules removedRules;

  private volatile Silences silences = new Silences(List.of());

  private volatile List<NotificationDispatcher.Receiver> subscribed = List.of();
  private volatile CauseLookup causes = CauseLookup.NONE;

  /** The outboxes, keyed by document name. */
  private volatile Map<String, Outbox> outboxes = Map.of();

  /**
   * @param common the receivers from the settings; not closed with this notifier
   * @param links adds the links to its incident to an alert, at send time
   */
  public TenantNotifier(
      Notifier common,
      UiLinks pages,
      Receipts receipts,
      BiFunction<RuleAlerts, Alert, Alert> links) {
    this.common = common;
    this.pages = pages;
    this.receipts = receipts;
    this.links = links;
    BiPredicate<Labels, Long> isSilenced =
        (labels, unixMillis) -> silences.covering(labels, unixMillis).isPresent();
    this.dispatcher =
        new NotificationDispatcher(
            new Notification.Tenant(pages, common.config().externalLabels(), receipts), isSilenced);
    this.local =
        new NotificationDispatcher(
            new Notification.Tenant(pages, common.config().externalLabels(), new NoReceipts()),
            isSilenced);
    this.removedRules = new RemovedRules(receipts);
    this.watch = new DeliveryWatch(receipts, pages, this::dispatchers, local);
    subscribe(common.receivers());
  }

  private Map<String, NotificationDispatcher> dispatchers() {
    Map<String, NotificationDispatcher> all = new TreeMap<>(Map.of("", dispatcher));
    teams.forEach((name, team) -> all.put(name, team.dispatcher));
    return all;
  }

  private void subscribe(List<NotificationDispatcher.Receiver> receivers) {
    subscribed = List.copyOf(receivers);
    dispatcher.use(receivers);
    // The receivers of the settings get the server's alert once, from the default tenant. It shares
    // no group with rules, because resolving it would resolve them at PagerDuty.
    local.use(
        receivers.stream()
            .filter(receiver -> !receiver.owner().isEmpty() || pages.tenant().isEmpty())
            .map(receiver ->
                new NotificationDispatcher.Receiver(
                    receiver.name(),
                    receiver.owner(),
                    receiver.outbox(),
                    receiver.routes().andThen(route -> route.map(Route::ungrouped))))
            .toList());
  }

  /**
   * The notifier for a team's receivers. It gets the alerts of the team's rules from this one, and
   * is repeated and closed with it.
   */
  public TenantNotifier team(String name) {
    return teams.computeIfAbsent(
        name, _ -> new TenantNotifier(common.withoutReceivers(), pages, receipts, links));
  }

  /** Drops a deleted team's receivers, and the alerts and incidents that new ones would get. */
  public void removeTeam(String name) {
    TenantNotifier team = teams.remove(name);
    if (team != null) {
      team.use(Map.of());
    }
  }

  /** Sets the source of root causes. */
  public void explainWith(CauseLookup lookup) {
    causes = lookup;
  }

  /** Replaces the silences. */
  public void silence(List<Silence> all) {
    silences = new Silences(all);
  }

  /**
   * Replaces the user-created receivers. New receivers are notified of all firing alerts.
   *
   * @param drafts the receivers, keyed by document name
   */
  public synchronized void use(Map<String, ReceiverDraft> drafts) {
    Map<String, Outbox> earlier = new HashMap<>(outboxes);
    Map<String, Outbox> next = new HashMap<>();
    List<NotificationDispatcher.Receiver> receivers = new ArrayList<>(common.receivers());
    List<ReceiverDraft> all = List.copyOf(drafts.values());
    drafts.forEach((name, draft) -> {
      Outbox known = earlier.get(name);
      boolean isSame = known != null && known.destination().equals(draft.destination());
      Outbox outbox =
          isSame ? requireNonNull(earlier.remove(name)) : common.outbox(draft.destination());
      next.put(name, outbox);
      receivers.add(
          new NotificationDispatcher.Receiver(
              name, name, outbox, labels -> draft.route(labels, all)));
    });
    outboxes = Map.copyOf(next);
    subscribe(receivers);
    // A slow receiver must not delay the others.
    earlier.values().forEach(removed -> Thread.ofVirtual().start(removed::close));
  }

  @Override
  public int receiverCount(Labels alert) {
    TenantNotifier team = teams.get(alert.get(TeamLabel.NAME));
    return (int) subscribed.stream().filter(one -> one.route(alert).isPresent()).count()
        + (team == null ? 0 : team.receiverCount(alert));
  }

  @Override
  public void onAlerts(RuleAlerts alerts) {
    RuleExpression expression = alerts.rule().expression();
    dispatcher.put(
        AlertSource.of(
            alerts,
            alert -> NotifiedAlert.of(links.apply(alerts, alert), expression, pages),
            alert -> cause(alerts, alert)));
    String label = TeamLabel.of(alerts.rule());
    teams.forEach((name, team) -> {
      // A team without alerts also gets the evaluation, which resolves those that it had.
      if (name.equals(label) || TeamLabel.isTemplate(label)) {
        team.onAlerts(alerts.ofTeam(name));
      }
    });
  }

  private Cause cause(RuleAlerts alerts, Alert alert) {
    Cause cause = causes.ofAlert(alerts, alert);
    boolean isUrgent =
        alerts.rule().expression() instanceof StoreExpression stored
            && stored.delay().filter(delay -> delay.compareTo(URGENT_DELAY) < 0).isPresent();
    return isUrgent ? new Cause(false, cause.summary()) : cause;
  }

  /** Notifies of an incident's current state. Must be called every few seconds while it is open. */
  public void sendNotification(IncidentNotice incident, long unixMillis) {
    for (String id : incident.ids().reversed()) {
      IncidentAlert alert =
          new IncidentAlert(
              id,
              incident,
              () -> silences.of(incident),
              () -> causes.ofIncident(incident.id()),
              pages);
      dispatcher.put(AlertSource.of(alert, unixMillis));
    }
  }

  /** Notifies of an error group's alert. Must be called every few seconds while it fires. */
  public void notifyError(ErrorNotice error, long unixMillis) {
    dispatcher.put(AlertSource.of(error, pages, unixMillis));
  }

  /** Notifies of this server's log outage. Must be called every few seconds while it lasts. */
  public void notifyOutage(OutageNotice outage, long unixMillis) {
    local.put(AlertSource.of(outage, pages, unixMillis));
  }

  /**
   * Notifies of the rules that a query limit keeps from being evaluated. Must be called every
   * second, by one thread.
   *
   * @param groups includes all groups that have such a rule
   */
  public void notifyLimited(List<GroupStatus> groups, long unixMillis) {
    limitNotices
        .update(groups, pages, unixMillis)
        .ifPresent(alerts -> {
          dispatcher.put(AlertSource.ofLimitedRules(alerts, unixMillis));
          teams.forEach((name, team) -> {
            List<NotifiedAlert> own =
                alerts.stream()
                    .filter(alert -> name.equals(alert.labels().get(TeamLabel.NAME)))
                    .toList();
            team.dispatcher.put(AlertSource.ofLimitedRules(own, unixMillis));
          });
        });
  }

  /**
   * Like {@link #sendNotification}, for callers that call again only when the incident changes or
   * closes.
   */
  public void follow(IncidentNotice incident, long unixMillis) {
    incident.fault().mergedIds().forEach(followed::remove);
    followed.compute(incident.id(), (_, _) -> stillOpen(incident, unixMillis));
  }

  /**
   * Resolves an incident and those that merged into it, because it no longer concerns these
   * receivers.
   */
  public void unfollow(IncidentNotice incident, long unixMillis) {
    unfollow(incident.id(), unixMillis);
    incident.fault().mergedIds().forEach(id -> unfollow(id, unixMillis));
  }

  private void unfollow(String id, long unixMillis) {
    followed.computeIfPresent(
        id, (_, incident) -> stillOpen(incident.closed(unixMillis), unixMillis));
  }

  private @Nullable IncidentNotice stillOpen(IncidentNotice incident, long unixMillis) {
    sendNotification(incident, unixMillis);
    return incident.isClosed() ? null : incident;
  }

  /**
   * Resolves the alerts that an earlier run or leader has sent for rules that no longer exist. Must
   * be called every second, by one thread at a time, once all rules and receivers are loaded.
   *
   * @param groups all groups that are evaluated
   */
  public void resolveRemoved(Supplier<Stream<RuleGroup>> groups, long unixMillis) {
    for (AlertSource rule : removedRules.find(groups, dispatcher::hasLater, unixMillis)) {
      dispatchers().values().forEach(each -> each.put(rule));
    }
  }

  /** Sends the notifications that became due between evaluations. Must be called every second. */
  public void repeat(long unixMillis) {
    watch.update(unixMillis);
    sendDue(unixMillis);
    teams.values().forEach(team -> team.sendDue(unixMillis));
  }

  private void sendDue(long unixMillis) {
    for (String id : followed.keySet()) {
      followed.computeIfPresent(id, (_, incident) -> stillOpen(incident, unixMillis));
    }
    dispatcher.repeat(unixMillis);
    local.repeat(unixMillis);
  }

  /** The receivers of the tenant and its teams that the leader reports as failing. */
  public List<ReceiverFailure> failures() {
    return watch.read().failures();
  }

  /** As {@link Outbox#flush}, for all receivers. */
  void flush() throws InterruptedException {
    for (Outbox outbox : Iterables.concat(common.outboxes(), outboxes.values())) {
      outbox.flush();
    }
    for (TenantNotifier team : teams.values()) {
      team.flush();
    }
  }

  /** Returns the name of a silence that matches the labels; empty if they are not silenced. */
  public Optional<String> silence(Map<String, String> labels, long unixMillis) {
    return silences.covering(Labels.of(labels), unixMillis);
  }

  /** Returns the name of a silence, if the incident is silenced for all its services. */
  public Optional<String> silence(IncidentNotice incident, long unixMillis) {
    return silences.of(incident).coveringAll(unixMillis);
  }

  /**
   * The names of the current and future silences that match a firing alert or an open incident.
   *
   * @param others the labels of further alerts
   */
  public Stream<String> mutingSilences(List<Labels> others, long unixMillis) {
    return silences.muting(
        Stream.concat(dispatcher.firing().stream(), others.stream()), unixMillis);
  }

  /** The firing alerts and open incidents that a silence matches, whatever its period. */
  public Stream<SilenceMatch> matches(Silence silence) {
    return Stream.concat(dispatcher.matches(silence), local.matches(silence));
  }

  /** Delivery statistics for the user-created receivers. */
  public List<DeliveryStatistics> statistics() {
    return Stream.concat(
            outboxes.values().stream().map(Outbox::statistics),
            teams.values().stream().flatMap(team -> team.statistics().stream()))
        .toList();
  }

  /** Sends the queued messages of the user-created receivers and closes them. Idempotent. */
  @Override
  public void close() {
    outboxes.values().forEach(Outbox::close);
    teams.values().forEach(TenantNotifier::close);
    watch.onClose();
  }
}
