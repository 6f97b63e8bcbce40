package io.heliograph.alerting.notification;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.hash.Hashing;
import io.heliograph.promql.series.Labels;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * One receiver of a tenant on one of several servers, with what it knows in the present epoch.
 * Confined to one thread at a time.
 */
final class Subscription {

  private final Recipient recipient;
  private final String name;
  private final long endsBefore;
  private final Receipts receipts;
  private final NotifierConfig config;

  private long epoch;

  /** By subject: what it knows once it has taken the messages that wait. */
  private final Map<String, Receipt> known = new HashMap<>();

  /** Subjects that were told last in an earlier epoch, with the time of that evaluation. */
  private final Map<String, Long> inherited = new HashMap<>();

  /**
   * @param name the same on all servers, and of no other receiver of the tenant
   * @param endsBefore how many alerts had ended when it came
   */
  Subscription(
      Recipient recipient, String name, long endsBefore, Receipts receipts, NotifierConfig config) {
    this.recipient = recipient;
    this.name = name;
    this.endsBefore = endsBefore;
    this.receipts = receipts;
    this.config = config;
  }

  Recipient recipient() {
    return recipient;
  }

  /** Tells what the receiver doesn't know of a subject, or has to be reminded of. */
  void tell(String key, Subject subject, long presentEpoch, Predicate<Labels> isSilenced) {
    if (epoch != presentEpoch) {
      epoch = presentEpoch;
      known.clear();
      inherited.clear();
    }
    Receipt before = known.computeIfAbsent(key, this::inherit);
    // The server that told it has seen as much as this one, or more; but no incident opens again.
    boolean isFinal = subject.isIncident() && subject.isOver();
    if (!isFinal && subject.unixMillis() <= inherited.getOrDefault(key, 0L)) {
      return;
    }
    inherited.remove(key);
    Subject.News news = subject.news(before, endsBefore, isRepeated(subject, before), isSilenced);
    if (!news.alerts().isEmpty()) {
      known.put(key, news.after());
      send(key, subject, news);
    }
  }

  private Receipt inherit(String key) {
    Receipt kept = kept(key);
    inherited.put(key, kept.unixMillis());
    return kept;
  }

  private Receipt kept(String key) {
    return recipient instanceof Recipient.Webhook
        ? receipts.find(receiptName(key)).map(ReceiptJson::read).orElse(Receipt.NONE)
        : Receipt.NONE;
  }

  private String receiptName(String key) {
    return Hashing.sha256().hashString(name + '\n' + key, UTF_8).toString().substring(0, 32);
  }

  private boolean isRepeated(Subject subject, Receipt before) {
    long age = Math.abs(subject.unixMillis() - before.unixMillis());
    return switch (recipient) {
      case Recipient.Alertmanager _ -> age >= AlertmanagerAlert.REPETITION.toMillis();
      case Recipient.Webhook _ ->
          !subject.isIncident() && age >= WebhookMessage.REPETITION.toMillis();
    };
  }

  private void send(String key, Subject subject, Subject.News news) {
    List<ToldAlert> alerts =
        news.alerts().stream().map(alert -> alert.with(config.externalLabels())).toList();
    long sentIn = epoch;
    switch (recipient) {
      case Recipient.Alertmanager alertmanager ->
          alertmanager
              .outbox()
              .add(
                  alerts.stream()
                      .map(alert ->
                          AlertmanagerAlert.of(alert, subject.unixMillis(), subject.interval()))
                      .toList(),
                  new Leased(receipts, sentIn, () -> {}));
      case Recipient.Webhook webhook ->
          webhook
              .outbox()
              .add(
                  List.of(
                      WebhookMessage.of(
                          subject.groupKey(), subject.name(), alerts, config.externalUrl())),
                  new Leased(
                      receipts,
                      sentIn,
                      () ->
                          receipts.put(receiptName(key), ReceiptJson.write(news.after()), sentIn)));
    }
  }

  /** Wanted for as long as the epoch lasts: then it is the next holder's to tell. */
  private record Leased(Receipts receipts, long epoch, Runnable whenTaken) implements Errand {

    @Override
    public boolean isWanted() {
      return receipts.epoch() == epoch;
    }

    @Override
    public void onTaken() {
      whenTaken.run();
    }
  }

  /** Whether the receiver has not taken the end of all alerts of a subject, from any server. */
  boolean awaitsEnd(String key) {
    return kept(key).hasFiring();
  }

  /** Forgets a subject that is there no more. */
  void forget(String key) {
    known.remove(key);
    inherited.remove(key);
  }
}
