package io.heliograph.alertingruntime.rules;

import io.grpc.StatusRuntimeException;
import io.heliograph.alerting.delivery.ReceiverTestResult;
import io.heliograph.alerting.message.NotificationMessage;
import io.heliograph.alerting.notification.NotifierConfig;
import io.heliograph.alerting.notification.ReceiverDraft;
import io.heliograph.alerting.query.Language;
import io.heliograph.alerting.query.RuleExpression;
import io.heliograph.analysis.clock.ClockOffsets;
import io.heliograph.analysis.slo.objective.Objective;
import io.heliograph.api.v1.AlertReceiver;
import io.heliograph.api.v1.AlertRule;
import io.heliograph.api.v1.PreviewRuleResponse;
import io.heliograph.api.v1.TestReceiverResponse;
import io.heliograph.documentstore.DocumentKey;
import io.heliograph.query.alert.AlertDocuments;
import io.heliograph.query.alert.AlertQueries;
import io.heliograph.query.alert.AlertTester;
import io.heliograph.query.alert.QueryShape;
import io.heliograph.query.call.ApiErrors;
import io.heliograph.query.call.Call;
import io.heliograph.query.traceql.Queries;
import io.heliograph.storage.search.TimeRange;
import java.time.Duration;
import java.time.InstantSource;

/** Previews rules, tests receivers, and validates their documents. Thread-safe. */
public final class RuleTrials implements AlertTester {

  private static final Duration TIMEOUT = Duration.ofSeconds(9);

  private final RulePreviews previews;
  private final NotifierConfig notifier;
  private final TenantReceivers receivers;
  private final InstantSource clock;

  /**
   * @param notifier the notification settings; its destinations are not used
   */
  public RuleTrials(
      AlertQueries queries,
      ClockOffsets clocks,
      NotifierConfig notifier,
      TenantReceivers receivers,
      InstantSource clock) {
    this.previews = new RulePreviews(queries, clocks);
    this.notifier = notifier;
    this.receivers = receivers;
    this.clock = clock;
  }

  @Override
  public PreviewRuleResponse preview(Call call, AlertRule rule, TimeRange range) {
    return previews.preview(call, rule, range);
  }

  @Override
  public String check(String kind, String json) {
    switch (kind) {
      case AlertDocuments.RULE -> {
        var _ = AlertDocuments.rule(json);
      }
      case AlertDocuments.RULE_FILE -> {
        return RuleFileFilter.accept(json);
      }
      case AlertDocuments.SLO -> {
        var _ = Objective.of(AlertDocuments.slo(json));
      }
      case AlertDocuments.RECEIVER -> {
        ReceiverMessages.checkSaved(AlertDocuments.receiver(json));
      }
      case AlertDocuments.SILENCE -> {
        var _ = AlertMessages.silence("", AlertDocuments.silence(json));
      }
      default -> {
        // Other kinds of documents are not validated.
      }
    }
    return json;
  }

  @Override
  public void checkUsable(String tenant, DocumentKey key, String json) {
    if (key.kind().equals(AlertDocuments.RECEIVER)) {
      receivers.checkBindings(tenant, key, AlertDocuments.receiver(json));
    } else if (key.kind().equals(AlertDocuments.RULE)) {
      AlertRule rule = AlertDocuments.rule(json);
      var _ = AlertMessages.interval(rule);
      checkQuery(AlertMessages.draft(rule).rule().expression());
    }
  }

  /** Parses the languages that a {@code RuleDraft} does not. */
  private static void checkQuery(RuleExpression expression) {
    try {
      if (expression.language() == Language.LOGQL) {
        var _ = QueryShape.ofLogql(expression.text());
      } else if (expression.language() == Language.TRACEQL) {
        var _ = Queries.metrics(expression.text());
      }
    } catch (StatusRuntimeException e) {
      String message = String.valueOf(e.getStatus().getDescription());
      throw new IllegalArgumentException(message.replaceFirst("^query", "expression"), e);
    }
  }

  @Override
  public TestReceiverResponse test(String tenant, AlertReceiver receiver)
      throws InterruptedException {
    long start = System.nanoTime();
    try {
      ReceiverDraft draft = receivers.draft(tenant, receiver);
      NotificationMessage test =
          NotificationMessage.test(
              notifier.externalLabels(), ServerRules.pages(notifier, tenant), clock.millis());
      ReceiverTestResult trial =
          ReceiverTestResult.run(draft.destination(), test, notifier.tls(), TIMEOUT);
      return TestReceiverResponse.newBuilder()
          .setDelivered(trial.isDelivered())
          .setAnswer(trial.response())
          .setElapsedNanos(System.nanoTime() - start)
          .build();
    } catch (IllegalArgumentException e) {
      throw ApiErrors.invalid("receiver", String.valueOf(e.getMessage()));
    }
  }
}
