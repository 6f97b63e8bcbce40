package io.heliograph.receiver.routing;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import io.heliograph.base.profile.Profile;
import io.heliograph.base.profile.RequestDecoder;
import io.heliograph.base.profile.RequestEncoder;
import io.heliograph.base.shard.Periods;
import io.heliograph.base.shard.ShardMap;
import io.heliograph.ingestlog.IngestFrame;
import io.heliograph.ingestlog.Signal;
import io.heliograph.ingestlog.retry.RequestDigests;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Cuts a frame of profiles by resource, so that one shard gets all profiles of a process. A running
 * total needs that: 613 MB is an increase of 13 MB only on the shard that has the earlier 600 MB.
 * An agent's request has one resource and stays whole; a Collector's batch has several.
 */
final class ProfileCutter {
  private ProfileCutter() {}

  /** The parts are not partial frames, because each has a dictionary and cannot be joined. */
  static List<RoutedFrame> cut(IngestFrame frame, ShardMap map, int bytesMax) {
    Periods periods = Signal.PROFILES.route().in(map);
    Function<Profile, Integer> home =
        one ->
            periods
                .ofItem(one.startUnixNanos() + one.durationNanos(), frame.receivedUnixNanos())
                .home(one.origin().shardKey());
    Map<Integer, List<Profile>> byShard =
        RequestDecoder.decode(frame.payload(), frame.payloadOffset(), frame.payloadLength())
            .stream()
            .collect(groupingBy(home, TreeMap::new, toList()));
    List<RoutedFrame> parts = new ArrayList<>();
    byShard.forEach((shard, profiles) -> {
      if (byShard.size() == 1) {
        parts.add(new RoutedFrame(shard, frame, false));
        return;
      }
      for (byte[] payload : RequestEncoder.encode(profiles, bytesMax)) {
        IngestFrame part = frame.withPayload(payload, 0, payload.length);
        parts.add(new RoutedFrame(shard, RequestDigests.stampPart(part), false));
      }
    });
    return parts;
  }
}
