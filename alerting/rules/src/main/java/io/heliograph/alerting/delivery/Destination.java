package io.heliograph.alerting.delivery;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** The target and format of messages. Equal destinations are the same receiver. Immutable. */
public sealed interface Destination {

  ReceiverAddress address();

  /** A unique identifier that is the same on all servers. Contains secret names, not values. */
  String identity();

  /**
   * Whether messages are text for people. They can get a summary of many groups, while a program
   * tracks each group by its key.
   */
  default boolean isReadByPeople() {
    return this instanceof Slack || this instanceof Teams || this instanceof Mail;
  }

  /** Receives messages in Alertmanager's webhook format. */
  record Webhook(ReceiverAddress address) implements Destination {
    @Override
    public String identity() {
      return "webhook " + address.withoutUser();
    }
  }

  /**
   * Groups and routes alerts itself, and forgets an alert unless it is repeated.
   *
   * @param address the Alertmanager URL, with or without the API's path
   */
  record Alertmanager(ReceiverAddress address) implements Destination {

    static final String PATH = "/api/v2/alerts";

    @Override
    public String identity() {
      return "alertmanager " + address.withoutUser();
    }

    /** The URL that alerts are posted to, without parts that may be secret. */
    public String shown() {
      return address.shownAt(PATH);
    }
  }

  /** An incoming webhook of Slack. */
  record Slack(ReceiverAddress address) implements Destination {
    @Override
    public String identity() {
      return "slack " + address.withoutUser();
    }
  }

  /** A Workflows webhook of Microsoft Teams. */
  record Teams(ReceiverAddress address) implements Destination {
    @Override
    public String identity() {
      return "teams " + address.withoutUser();
    }
  }

  /** An integration of PagerDuty's Events API. */
  record PagerDuty(ReceiverAddress address, Secret routingKey) implements Destination {

    /** The endpoint for accounts in the United States. */
    public static final String DEFAULT_URL = "https://events.pagerduty.com/v2/enqueue";

    @Override
    public String identity() {
      return "pagerduty " + address.withoutUser() + " " + routingKey.text();
    }
  }

  /**
   * E-mail recipients and the SMTP server that delivers to them.
   *
   * @param user empty if the server requires no login
   * @param oauth2 replaces the password
   */
  record Mail(
      ReceiverAddress address,
      String from,
      List<String> to,
      String user,
      Secret password,
      Optional<OAuth2Client> oauth2)
      implements Destination {

    private static final int RECIPIENTS_MAX = 50;

    /** An address that needs no quoting in a header or an SMTP command. */
    private static final Pattern MAILBOX =
        Pattern.compile("[\\w!#$%&'*+/=?^`{|}~.-]{1,64}@[A-Za-z0-9.-]{1,253}");

    /**
     * @throws IllegalArgumentException that names the invalid field
     */
    public Mail {
      to = List.copyOf(to);
      checkMailbox("from", from);
      if (to.isEmpty() || to.size() > RECIPIENTS_MAX) {
        throw new IllegalArgumentException(
            "email.to: %d addresses (expected: 1 to %d)".formatted(to.size(), RECIPIENTS_MAX));
      }
      to.forEach(mailbox -> checkMailbox("to", mailbox));
      if (oauth2.isPresent() && (user.isEmpty() || !password.text().isEmpty())) {
        throw new IllegalArgumentException(
            "email.oauth2: requires email.user and cannot be combined with email.password");
      }
      if (oauth2.isEmpty() && user.isEmpty() != password.text().isEmpty()) {
        throw new IllegalArgumentException("email.user, email.password: set both or neither");
      }
    }

    private static void checkMailbox(String field, String mailbox) {
      if (!MAILBOX.matcher(mailbox).matches()) {
        throw new IllegalArgumentException(
            "email.%s: '%s' (expected: an address such as name@example.com)"
                .formatted(field, mailbox));
      }
    }

    @Override
    public String identity() {
      return "email " + String.join(",", to);
    }
  }
}
