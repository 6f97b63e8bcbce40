package io.heliograph.query.export;

import io.heliograph.base.log.LogEnds;
import io.heliograph.base.profile.OtlpEncoder;
import io.heliograph.base.profile.Profile;
import io.heliograph.base.warning.Warning;
import io.heliograph.profilestore.MatchedSamples;
import io.heliograph.profilestore.page.LoggedProfile;
import io.heliograph.profilestore.page.ProfilePage;
import io.heliograph.query.call.Call;
import io.heliograph.query.shard.LocalShard;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.search.TimeRange;
import java.util.List;
import java.util.LongSummaryStatistics;

/**
 * The samples of a service's profiles, as they are stored: running totals are not subtracted.
 *
 * @param service a plain or qualified name; empty for all
 */
record ProfileExport(String service) implements ItemScan {
  /** Larger than for other signals, because each message repeats the names of its functions. */
  private static final int MESSAGE_BYTES = 4 * BatchWriter.BATCH_BYTES;

  @Override
  public List<Warning> run(
      LocalShard shard, Call call, TimeRange range, LogEnds position, ItemSink sink) {
    Filter filter = service.isEmpty() ? Filter.ALL : Filter.ofServices(List.of(service));
    long endOffset = position.end(shard.number());
    // The store scans its newest pages first.
    return sink.inAnyOrder(unordered -> {
      ItemSink.Pages<MatchedSamples> pages =
          new ItemSink.Pages<>(
              unordered,
              // The summary of a page in memory counts samples that the page merges into one row.
              _ -> false,
              found -> add(found, endOffset, unordered));
      return shard
          .profiles()
          .aggregate(call.scope(), range, filter, call.budget(), () -> pages)
          .warnings();
    });
  }

  private static void add(MatchedSamples found, long endOffset, ItemSink sink) {
    List<LoggedProfile> logged =
        ProfilePage.read(found.page(), found.rows()).stream()
            .filter(one -> one.logOffset() < endOffset)
            .toList();
    LongSummaryStatistics times = new LongSummaryStatistics();
    logged.forEach(one -> one.forEachTime(times));
    List<Profile> profiles = logged.stream().map(LoggedProfile::profile).toList();
    if (!profiles.isEmpty()) {
      sink.add(
          times.getMin(),
          Math.toIntExact(times.getCount()),
          out -> OtlpEncoder.encode(profiles, MESSAGE_BYTES, out::profiles));
    }
  }
}
