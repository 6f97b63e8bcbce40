package io.heliograph.alerting.message;

import io.heliograph.alerting.evaluation.Alert;
import io.heliograph.alerting.template.Truncation;
import java.net.URI;
import java.net.URISyntaxException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The human-readable form of a message. All strings are plain text without control characters, and
 * short enough that a digest of one alert fits the limits of every receiver. Immutable.
 *
 * @param subject the title of a single incident, or else the alerts' name and the labels that their
 *     group shares; one line
 * @param alerts firing ones before resolved ones; within those, critical and then newer ones first
 * @param firing how many fire, shown or not
 * @param resolved how many were resolved, shown or not
 */
record Digest(String subject, List<Item> alerts, int firing, int resolved) {

  private static final int SUBJECT_LENGTH_MAX = 100;
  private static final int SUMMARY_LENGTH_MAX = 500;
  private static final int DESCRIPTION_LENGTH_MAX = 800;
  private static final int LABELS_LENGTH_MAX = 600;
  private static final int LINK_LENGTH_MAX = 1_500;

  /** Includes unpaired surrogates and bidirectional control characters. */
  private static final Pattern UNPRINTABLE =
      Pattern.compile("[\\p{Cc}\\p{Cs}\\p{Zl}\\p{Zp}\\u202A-\\u202E\\u2066-\\u2069&&[^\\n]]");

  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss 'UTC'", Locale.ROOT)
          .withZone(ZoneOffset.UTC);

  /**
   * One alert.
   *
   * @param summary one line, never empty
   * @param details the root cause, description, labels and times; none is empty
   */
  record Item(boolean isResolved, String summary, List<String> details, List<Link> links) {

    String heading() {
      return (isResolved ? "Resolved: " : "Firing: ") + summary;
    }

    String text() {
      return heading() + "\n" + String.join("\n", details);
    }
  }

  /**
   * @param url an HTTP or HTTPS URL, in ASCII
   */
  record Link(String text, String url) {}

  /** Creates a digest that shows at most {@code alertsMax} alerts. */
  static Digest of(NotificationMessage message, int alertsMax) {
    List<Item> shown =
        message.alerts().stream()
            .sorted(
                Comparator.comparing(NotifiedAlert::isResolved)
                    .thenComparing(
                        alert -> !NotifiedAlert.isCritical(alert.labels().get("severity")))
                    .thenComparing(NotifiedAlert::startsAt, Comparator.reverseOrder()))
            .limit(alertsMax)
            .map(Digest::item)
            .toList();
    int resolved = (int) message.alerts().stream().filter(NotifiedAlert::isResolved).count();
    return new Digest(subject(message), shown, message.alerts().size() - resolved, resolved);
  }

  private static String subject(NotificationMessage message) {
    if (message.isSummary()) {
      return line("Summary of " + countsByName(message), SUBJECT_LENGTH_MAX);
    }
    String names =
        message.alerts().stream().map(Digest::name).distinct().collect(Collectors.joining(", "));
    if (message.alerts().size() == 1 && names.equals(NotifiedAlert.INCIDENT_NAME)) {
      return line(item(message.alerts().getFirst()).summary(), SUBJECT_LENGTH_MAX);
    }
    String group = labels(message.groupLabels());
    return line(group.isEmpty() ? names : names + " (" + group + ")", SUBJECT_LENGTH_MAX);
  }

  /** For example, {@code Down (280), Slow (20)}. */
  private static String countsByName(NotificationMessage message) {
    Map<String, Integer> counts = new TreeMap<>();
    message.alerts().forEach(alert -> counts.merge(name(alert), 1, Integer::sum));
    return counts.entrySet().stream()
        .sorted(Map.Entry.comparingByValue(Comparator.reverseOrder()))
        .map(count -> count.getKey() + " (" + count.getValue() + ")")
        .collect(Collectors.joining(", "));
  }

  private static String name(NotifiedAlert alert) {
    String name = line(alert.labels().getOrDefault(Alert.NAME_LABEL, ""), SUBJECT_LENGTH_MAX);
    return name.isEmpty() ? "Alert" : name;
  }

  private static String labels(SortedMap<String, String> labels) {
    return labels.entrySet().stream()
        .filter(label -> !label.getKey().equals(Alert.NAME_LABEL))
        .map(label -> label.getKey() + "=" + label.getValue())
        .collect(Collectors.joining(", "));
  }

  private static Item item(NotifiedAlert alert) {
    Map<String, String> annotations = alert.annotations();
    String summary = line(annotations.getOrDefault("summary", ""), SUMMARY_LENGTH_MAX);
    List<String> details =
        List.of(
            line(annotations.getOrDefault(NotifiedAlert.ROOT_CAUSE, ""), SUMMARY_LENGTH_MAX),
            text(annotations.getOrDefault("description", ""), DESCRIPTION_LENGTH_MAX),
            line(labels(alert.labels()), LABELS_LENGTH_MAX),
            times(alert));
    return new Item(
        alert.isResolved(),
        summary.isEmpty() ? name(alert) : summary,
        details.stream().filter(detail -> !detail.isEmpty()).toList(),
        links(alert));
  }

  private static String times(NotifiedAlert alert) {
    String start = TIME.format(Instant.ofEpochMilli(alert.startsAt()));
    return alert.isResolved()
        ? "From " + start + " to " + TIME.format(Instant.ofEpochMilli(alert.resolvedAt()))
        : "Since " + start;
  }

  private static List<Link> links(NotifiedAlert alert) {
    String incident = alert.annotations().getOrDefault("link", "");
    return Stream.of(
            link("Incident", incident),
            link("Open", alert.generatorUrl().equals(incident) ? "" : alert.generatorUrl()),
            link("Runbook", alert.annotations().getOrDefault("runbook_url", "")))
        .flatMap(Optional::stream)
        .toList();
  }

  /** Annotations are untrusted, so only HTTP and HTTPS URLs become links. */
  private static Optional<Link> link(String text, String url) {
    try {
      String ascii = new URI(UNPRINTABLE.matcher(url).replaceAll(" ").strip()).toASCIIString();
      return ascii.matches("https?://.+") && ascii.length() <= LINK_LENGTH_MAX
          ? Optional.of(new Link(text, ascii))
          : Optional.empty();
    } catch (URISyntaxException e) {
      return Optional.empty();
    }
  }

  /** Converts a string to one line and truncates it. */
  static String line(String text, int lengthMax) {
    return text(text.replace('\n', ' '), lengthMax);
  }

  private static String text(String text, int lengthMax) {
    return Truncation.of(UNPRINTABLE.matcher(text).replaceAll(" ").strip(), lengthMax);
  }

  /** One line of at most 150 characters. */
  String title() {
    if (firing + resolved == 1) {
      return (firing == 1 ? "Firing: " : "Resolved: ") + subject;
    }
    String separator = firing > 0 && resolved > 0 ? ", " : "";
    return (firing > 0 ? firing + " firing" : "")
        + separator
        + (resolved > 0 ? resolved + " resolved" : "")
        + ": "
        + subject;
  }

  /** A note with the number of omitted alerts; empty if all are shown. */
  Optional<String> rest() {
    int more = firing + resolved - alerts.size();
    return more == 0 ? Optional.empty() : Optional.of("and " + more + " more");
  }

  /** Renders JSON with as many alerts as fit into {@code bytesMax}, but at least one. */
  byte[] fit(int bytesMax, Function<Digest, Object> renderer) {
    for (int shown = alerts.size(); ; shown--) {
      byte[] json =
          PayloadJson.bytes(
              renderer.apply(new Digest(subject, alerts.subList(0, shown), firing, resolved)));
      if (json.length <= bytesMax || shown <= 1) {
        return json;
      }
    }
  }
}
