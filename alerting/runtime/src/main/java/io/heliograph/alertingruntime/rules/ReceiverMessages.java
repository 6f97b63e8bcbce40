package io.heliograph.alertingruntime.rules;

import io.heliograph.alerting.delivery.Destination;
import io.heliograph.alerting.delivery.ReceiverAddress;
import io.heliograph.alerting.delivery.Secret;
import io.heliograph.alerting.notification.QuietHours;
import io.heliograph.alerting.notification.ReceiverDraft;
import io.heliograph.alerting.notification.Route;
import io.heliograph.api.v1.AlertEmail;
import io.heliograph.api.v1.AlertQuietHours;
import io.heliograph.api.v1.AlertReceiver;
import io.heliograph.api.v1.AlertRoute;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/**
 * Receivers that people wrote, as the alerting knows them. An invalid value is an {@link
 * IllegalArgumentException} that names the field, and repeats nothing that may be secret.
 */
final class ReceiverMessages {

  private static final Pattern SECRET = Pattern.compile("\\$\\{secret:[^}]+}");

  private ReceiverMessages() {}

  /**
   * A receiver.
   *
   * @param secrets of its tenant
   */
  static ReceiverDraft receiver(AlertReceiver receiver, UnaryOperator<String> secrets) {
    Destination destination = destination(receiver, secrets);
    if (!receiver.getRoutingKey().isEmpty() && !(destination instanceof Destination.PagerDuty)) {
      throw new IllegalArgumentException("routing_key: given (expected: only for TYPE_PAGERDUTY)");
    }
    if (receiver.hasEmail() && !(destination instanceof Destination.Mail)) {
      throw new IllegalArgumentException("email: given (expected: only for TYPE_EMAIL)");
    }
    List<Route> routes = new ArrayList<>();
    for (AlertRoute route : receiver.getRoutesList()) {
      try {
        routes.add(route(route));
      } catch (IllegalArgumentException e) {
        throw new IllegalArgumentException("routes[" + routes.size() + "]." + e.getMessage(), e);
      }
    }
    return new ReceiverDraft(destination, routes, receiver.getFallback());
  }

  /** Checks a receiver that is to be kept in a document, which all of the tenant may read. */
  static void checkSaved(AlertReceiver receiver) {
    switch (receiver(receiver, UnaryOperator.identity()).destination()) {
      case Destination.Slack _, Destination.Teams _ ->
          requireNamed("url", SECRET.matcher(receiver.getUrl()).find());
      case Destination.PagerDuty _ ->
          requireNamed("routing_key", SECRET.matcher(receiver.getRoutingKey()).matches());
      case Destination.Mail mail ->
          requireNamed(
              "email.password",
              mail.user().isEmpty() || SECRET.matcher(mail.password().text()).matches());
      case Destination.Webhook _, Destination.Alertmanager _ -> {
        // Their addresses need not be secret.
      }
    }
  }

  private static void requireNamed(String field, boolean isNamed) {
    if (!isNamed) {
      throw new IllegalArgumentException(
          field + ": readable in the document (expected: ${secret:NAME})");
    }
  }

  private static Destination destination(AlertReceiver receiver, UnaryOperator<String> secrets) {
    String url = receiver.getUrl();
    return switch (receiver.getType()) {
      case TYPE_WEBHOOK -> new Destination.Webhook(http(url, secrets));
      case TYPE_ALERTMANAGER -> new Destination.Alertmanager(http(url, secrets));
      case TYPE_SLACK -> new Destination.Slack(http(url, secrets));
      case TYPE_TEAMS -> new Destination.Teams(http(url, secrets));
      case TYPE_PAGERDUTY -> pagerDuty(url, receiver.getRoutingKey(), secrets);
      case TYPE_EMAIL -> mail(url, receiver.getEmail(), secrets);
      case TYPE_UNSPECIFIED, UNRECOGNIZED ->
          throw new IllegalArgumentException(
              "type: none (expected: TYPE_WEBHOOK, TYPE_ALERTMANAGER, TYPE_SLACK, TYPE_TEAMS, TYPE_PAGERDUTY or TYPE_EMAIL)");
    };
  }

  private static Destination pagerDuty(String url, String key, UnaryOperator<String> secrets) {
    if (key.isBlank()) {
      throw new IllegalArgumentException("routing_key: empty (expected: an integration key)");
    }
    return new Destination.PagerDuty(
        http(url.isEmpty() ? Destination.PagerDuty.USUAL_URL : url, secrets),
        new Secret(key, secrets));
  }

  private static Destination mail(String url, AlertEmail email, UnaryOperator<String> secrets) {
    return new Destination.Mail(
        address(url, ReceiverAddress.Protocol.SMTP, secrets),
        email.getFrom(),
        email.getToList(),
        email.getUser(),
        new Secret(email.getPassword(), secrets));
  }

  private static ReceiverAddress http(String url, UnaryOperator<String> secrets) {
    return address(url, ReceiverAddress.Protocol.HTTP, secrets);
  }

  private static ReceiverAddress address(
      String url, ReceiverAddress.Protocol protocol, UnaryOperator<String> secrets) {
    try {
      return ReceiverAddress.of(url, protocol, secrets);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException("url: " + e.getMessage(), e);
    }
  }

  private static Route route(AlertRoute route) {
    return Route.of(
        route.getMatchersList().stream().map(AlertMessages::matcher).toList(),
        route.getGroupByList(),
        AlertMessages.duration("group_wait_nanos", route.getGroupWaitNanos()),
        AlertMessages.duration("repeat_nanos", route.getRepeatNanos()),
        route.getQuietHoursList().stream().map(ReceiverMessages::quietHours).toList());
  }

  private static QuietHours quietHours(AlertQuietHours hours) {
    return QuietHours.of(
        hours.getTimeZone(), hours.getDaysList(), hours.getStart(), hours.getEnd());
  }
}
