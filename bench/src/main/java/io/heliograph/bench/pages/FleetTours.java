package io.heliograph.bench.pages;

import io.heliograph.api.v1.CreateTokenRequest;
import io.heliograph.api.v1.Grant;
import io.heliograph.api.v1.Right;
import io.heliograph.bench.result.Figure;
import io.heliograph.bench.result.Section;
import io.heliograph.bench.result.Verdict;
import io.heliograph.client.HeliographClient;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Opens every page for several users and time ranges, and reports a column for each. Confined to
 * one thread.
 */
final class FleetTours {
  private static final int PAGE_MILLIS_MAX = 2_000;

  /** The totals change while the fleet is live. */
  private static final Truth UNCHECKED = new Truth(0, 0);

  private final Chromium chromium;
  private final String url;
  private final Verdict verdict;

  FleetTours(Chromium chromium, String url, Verdict verdict) {
    this.chromium = chromium;
    this.url = url;
    this.verdict = verdict;
  }

  /** Opens the pages over each of these ranges, which end now. */
  void open(String user, String token, List<Duration> ranges)
      throws IOException, InterruptedException {
    List<Figure> figures = new ArrayList<>();
    Set<String> notes = new LinkedHashSet<>();
    for (Duration range : ranges) {
      String column = range.toMinutes() + " min";
      String phase = user + ", " + column;
      Recording recording =
          chromium.session(phase, token).recordSince(url, "now-" + range.toMinutes() + "m");
      PageLoads loads = PageLoads.of(recording, UNCHECKED);
      verdict.atMost(
          "slowest page, " + phase,
          loads.slowestMedianMillis(loads.pages()),
          "ms",
          PAGE_MILLIS_MAX);
      figures.addAll(loads.medians(column));
      notes.addAll(loads.notes(column));
      notes.addAll(recording.notes());
    }
    notes.add(
        "A time counts from the first API request to the last response. A partial or failed page has none.");
    verdict.addDetails(new Section("First load in Chromium, " + user, figures, List.copyOf(notes)));
  }

  /** Creates a team that owns a namespace, and returns the token of a member. */
  static String memberOf(String namespace, HeliographClient admin) {
    Documents.put(admin, "access-team", namespace, "{\"services\": [\"" + namespace + "/*\"]}");
    Grant.Builder grant =
        Grant.newBuilder().addRights(Right.RIGHT_READ).addTeams(namespace).setTeamTenant("default");
    return admin
        .createToken(CreateTokenRequest.newBuilder().setName("member").setGrant(grant).build())
        .getSecret();
  }
}
