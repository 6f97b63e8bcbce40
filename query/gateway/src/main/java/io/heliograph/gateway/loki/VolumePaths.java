package io.heliograph.gateway.loki;

import com.linecorp.armeria.common.HttpResponse;
import io.heliograph.api.message.TimeRanges;
import io.heliograph.api.v1.ListLogStreamsResponse;
import io.heliograph.api.v1.TimeRange;
import io.heliograph.gateway.bridge.ApiCalls;
import io.heliograph.query.call.ApiErrors;
import java.util.ArrayList;
import java.util.List;

/** Reports log volume in bytes, by stream labels. */
final class VolumePaths {

  private static final int DEFAULT_SERIES_LIMIT = 100;

  /** The maximum number of steps. Each needs its own query. */
  private static final int PARTS_MAX = 1_000;

  private VolumePaths() {}

  /** One value for the whole range. */
  static HttpResponse volume(ApiCalls calls, LokiParameters parameters) {
    return read(calls, parameters, List.of(parameters.range()))
        .vector(parameters.count("limit", DEFAULT_SERIES_LIMIT));
  }

  /** A value for each step of the range. */
  static HttpResponse volumes(ApiCalls calls, LokiParameters parameters) {
    TimeRange range = parameters.range();
    return read(calls, parameters, parts(range, parameters.step(range)))
        .matrix(parameters.count("limit", DEFAULT_SERIES_LIMIT));
  }

  /** Splits a range at multiples of the step, so that different ranges have the same parts. */
  private static List<TimeRange> parts(TimeRange range, long step) {
    long end = range.getEndUnixNano();
    if ((end - range.getStartUnixNano()) / step >= PARTS_MAX) {
      throw ApiErrors.invalid(
          "step", "too small for the range (expected: at most " + PARTS_MAX + " steps in it)");
    }
    List<TimeRange> parts = new ArrayList<>();
    long from = range.getStartUnixNano();
    while (from < end) {
      long untilNextStep = step - from % step;
      long to = untilNextStep < end - from ? from + untilNextStep : end;
      parts.add(TimeRanges.of(from, to));
      from = to;
    }
    return parts;
  }

  private static Volumes read(ApiCalls calls, LokiParameters parameters, List<TimeRange> parts) {
    Volumes volumes = new Volumes(VolumeLabels.of(parameters));
    String selector = parameters.text(LokiParameters.QUERY);
    for (TimeRange part : parts) {
      ListLogStreamsResponse streams = StreamPaths.streams(calls, parameters, selector, part);
      if (parts.size() > 1 && streams.getStatistics().hasCovered()) {
        // A total may be a lower bound, but a half-read step would look like a drop in volume.
        streams = streams.toBuilder().clearStreams().build();
      }
      volumes.add(streams, part.getEndUnixNano());
    }
    return volumes;
  }
}
