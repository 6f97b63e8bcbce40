package io.heliograph.cli.alert;

import io.heliograph.api.v1.AlertSilence;
import io.heliograph.api.v1.Comparison;
import io.heliograph.api.v1.DocumentKey;
import io.heliograph.api.v1.LabelMatcher;
import io.heliograph.api.v1.PreviewSilenceRequest;
import io.heliograph.api.v1.PreviewSilenceResponse;
import io.heliograph.api.v1.PutDocumentRequest;
import io.heliograph.api.v1.PutDocumentResponse;
import io.heliograph.api.v1.SilenceMatch;
import io.heliograph.cli.text.Formats;
import io.heliograph.cli.text.Json;
import io.heliograph.cli.text.Listing;
import io.heliograph.cli.text.Page;
import io.heliograph.cli.text.TimeParser;
import io.heliograph.cli.view.IncidentView;
import io.heliograph.client.HeliographClient;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A silence, from the options of its command. Immutable. */
record NewSilence(AlertSilence content) {
  private static final Pattern MATCHER = Pattern.compile("(?s)([^=!~]+)(=~|!~|!=|=)(\"?)(.*)\\3");

  private static final Map<String, Comparison> COMPARISONS =
      Map.of(
          "=", Comparison.COMPARISON_EQUAL,
          "!=", Comparison.COMPARISON_NOT_EQUAL,
          "=~", Comparison.COMPARISON_MATCHES,
          "!~", Comparison.COMPARISON_NOT_MATCHES);

  /**
   * @param start a UTC time, or a duration from now; empty for now
   * @param end a UTC time, or a duration from the start
   * @param team empty for the server's default
   * @throws IllegalArgumentException if an argument is invalid
   */
  public static NewSilence of(
      List<String> matchers, String start, String end, String reason, String team, Instant now) {
    if (matchers.isEmpty() || end.isEmpty()) {
      throw new IllegalArgumentException(
          "a silence needs a matcher and an end, such as alertname=DiskFull for 2h");
    }
    AlertSilence.Builder silence =
        AlertSilence.newBuilder().setTitle(reason.isEmpty() ? String.join(" ", matchers) : reason);
    matchers.forEach(one -> silence.addMatchers(matcher(one)));
    long begins = start.isEmpty() ? TimeParser.unixNanos(now) : timeAfter(start, now);
    long ends = timeAfter(end, Instant.EPOCH.plusNanos(begins));
    if (ends <= Math.max(begins, TimeParser.unixNanos(now))) {
      throw new IllegalArgumentException(
          "the silence would end at %s UTC (expected: after its start, and in the future)"
              .formatted(Formats.timeSeconds(ends)));
    }
    if (!team.isEmpty()) {
      silence.setTeam(team);
    }
    // Without a start, a client whose clock is ahead cannot delay the silence.
    return new NewSilence(
        silence.setStartUnixNano(start.isEmpty() ? 0 : begins).setEndUnixNano(ends).build());
  }

  /** Elsewhere, a duration stands for a time in the past. */
  private static long timeAfter(String text, Instant base) {
    return text.contains("-") || text.equals("now")
        ? TimeParser.time(text, base)
        : TimeParser.unixNanos(base.plus(TimeParser.duration(text)));
  }

  private static LabelMatcher matcher(String text) {
    Matcher parts = MATCHER.matcher(text);
    if (!parts.matches()) {
      throw new IllegalArgumentException(
          "invalid matcher '" + text + "' (expected: LABEL=VALUE, or with !=, =~ or !~)");
    }
    return LabelMatcher.newBuilder()
        .setName(parts.group(1).strip())
        .setComparison(COMPARISONS.get(parts.group(2)))
        .setValue(parts.group(4))
        .build();
  }

  static DocumentKey key(String name) {
    return DocumentKey.newBuilder().setKind("alert-silence").setName(name).build();
  }

  public PreviewSilenceResponse preview(HeliographClient client) {
    return client
        .alertService()
        .previewSilence(
            PreviewSilenceRequest.newBuilder()
                .addAllMatchers(content.getMatchersList())
                .setTeam(content.getTeam())
                .build());
  }

  public PutDocumentResponse save(HeliographClient client) {
    String name = "silence-" + UUID.randomUUID().toString().substring(0, 8);
    return client
        .documentService()
        .putDocument(
            PutDocumentRequest.newBuilder().setKey(key(name)).setJson(Json.of(content)).build());
  }

  /** Such as "from 2026-03-01 22:00:00 until 2026-03-02 02:00:00 UTC". */
  public String period() {
    long start = content.getStartUnixNano();
    return (start == 0 ? "" : "from " + Formats.timeSeconds(start) + " ")
        + "until "
        + Formats.timeSeconds(content.getEndUnixNano())
        + " UTC";
  }

  public static void print(PreviewSilenceResponse preview, Page page) {
    if (preview.getTotal() == 0) {
      page.line("it matches no alert, open incident or rule now; check the labels");
      return;
    }
    Listing list = new Listing("matches", "FIRING", "~LABELS", "~INCIDENT");
    for (SilenceMatch match : preview.getMatchesList()) {
      int others = match.getUnmatchedServiceCount();
      list.row(
          match.getFiring() ? "yes" : "no",
          IncidentView.labels(match.getLabelsMap()),
          (others == 0 ? "" : "still notifies for " + Formats.count(others, "service") + ": ")
              + Formats.printable(match.getTitle()));
    }
    page.list(list.withTotal(preview.getTotal()).withOptionalLastColumn());
  }
}
