package io.heliograph.alerting.notification;

import io.heliograph.alerting.evaluation.Alert;
import io.heliograph.alerting.evaluation.AlertListener;
import io.heliograph.alerting.evaluation.RuleAlerts;
import io.heliograph.promql.series.Labels;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Tells of the alerts and incidents of one tenant, unless a silence covers them: the receivers of
 * the settings, and those that people made. Thread-safe.
 */
public final class TenantNotifier implements AlertListener, AutoCloseable {

  /** Whose the common receivers are; no document has this name. */
  private static final String SETTINGS = "";

  private final Notifier common;
  private final NotifierConfig config;
  private final Silences silences = new Silences();
  private final OpenIncidents incidents = new OpenIncidents(silences, this::notifiers);

  /** Null on a server that is alone. */
  private final @Nullable SharedNotifier shared;

  /** By the name of the document. */
  private volatile Map<String, MadeReceiver> receivers = Map.of();

  /**
   * @param common tells the receivers of the settings; not closed with this
   * @param config of the receivers that people make, whose addresses don't count
   */
  public TenantNotifier(Notifier common, NotifierConfig config) {
    this.common = common;
    this.config = config;
    this.shared = null;
  }

  /**
   * The same on one of several servers, which tells while it holds the lease what no other has
   * delivered. It has to be {@linkplain #tell told} of open incidents every few seconds.
   *
   * @param links gives an alert the links to its incident, when it is told
   */
  public TenantNotifier(
      Notifier common,
      NotifierConfig config,
      Receipts receipts,
      BiFunction<RuleAlerts, Alert, Alert> links) {
    this.common = common;
    this.config = config;
    this.shared = new SharedNotifier(receipts, links, silences, config);
    shared.use(Map.of(SETTINGS, common));
  }

  /** Goes over to other silences. */
  public void silence(List<Silence> all) {
    silences.use(all);
  }

  /**
   * Goes over to other receivers that people made. Those that are new are told of all that fires.
   *
   * @param addresses by the name of the document
   */
  public synchronized void use(Map<String, ReceiverDraft> addresses) {
    Map<String, MadeReceiver> earlier = new HashMap<>(receivers);
    Map<String, MadeReceiver> next = new HashMap<>();
    addresses.forEach((name, draft) -> {
      MadeReceiver known = earlier.get(name);
      if (known != null && known.draft().equals(draft)) {
        next.put(name, earlier.remove(name));
      } else {
        next.put(name, MadeReceiver.open(draft, config));
      }
    });
    receivers = Map.copyOf(next);
    if (shared != null) {
      Map<String, Notifier> all = new HashMap<>(Map.of(SETTINGS, common));
      next.forEach((name, receiver) -> all.put(name, receiver.notifier()));
      shared.use(all);
    }
    // A receiver that answers slowly must not hold up the others.
    earlier.values().forEach(gone -> Thread.ofVirtual().start(gone::close));
  }

  @Override
  public void onQuiet(RuleAlerts none) {
    if (shared != null) {
      shared.put(none);
    }
  }

  @Override
  public void onAlerts(RuleAlerts alerts) {
    if (shared != null) {
      shared.put(alerts);
      return;
    }
    RuleAlerts audible = silences.audible(alerts);
    if (!audible.alerts().isEmpty()) {
      common.onAlerts(audible);
      receivers.values().forEach(receiver -> receiver.onAlerts(audible));
    }
  }

  /**
   * Tells of an incident that has opened, changed or closed. It is told again when a silence is
   * over, and as often as Alertmanagers need it.
   */
  public void tell(IncidentNotice incident, long unixMillis) {
    if (shared == null) {
      incidents.put(incident, unixMillis);
    } else {
      shared.put(incident, unixMillis);
    }
  }

  /** Goes on with an incident that was told before a restart. */
  public void resume(IncidentNotice incident, long unixMillis) {
    incidents.resume(incident, unixMillis);
  }

  /** Tells of incidents again for which it is time. To be called every few seconds. */
  public void repeat(long unixMillis) {
    if (shared == null) {
      incidents.repeat(unixMillis);
    } else {
      shared.repeat(unixMillis);
    }
  }

  /** The name of a silence that covers labels; empty if what has them is told. */
  public Optional<String> silence(Map<String, String> labels, long unixMillis) {
    return silences.covering(Labels.of(labels), unixMillis);
  }

  private Stream<Notifier> notifiers() {
    return Stream.concat(
        Stream.of(common), receivers.values().stream().map(MadeReceiver::notifier));
  }

  /** How telling the receivers goes that people made. */
  public List<NotifierStatistics> statistics() {
    return receivers.values().stream()
        .flatMap(receiver -> receiver.notifier().statistics().stream())
        .toList();
  }

  /** Tells what waits for the receivers that people made. Idempotent. */
  @Override
  public void close() {
    receivers.values().forEach(MadeReceiver::close);
  }
}
