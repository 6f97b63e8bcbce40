package io.heliograph.cli.prometheus;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.heliograph.cli.prometheus.PrometheusConnection.BodyReader;
import io.heliograph.cli.transfer.Retries;
import io.heliograph.cli.transfer.TransferException;
import io.heliograph.promql.series.Labels;
import io.heliograph.promql.series.SeriesMatcher;
import io.heliograph.promql.syntax.LabelMatcher;
import java.io.IOException;
import java.io.InputStream;
import java.net.URLEncoder;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The selected series of a Prometheus, with its external labels. */
final class PrometheusHistory {

  static final String ALL_SERIES = "{__name__=~\".+\"}";

  private static final String READ = "/api/v1/read";

  private final PrometheusConnection connection;
  private final List<List<LabelMatcher>> selectors;
  private final List<String> droppedLabels;
  private final Retries retries;

  /** From the last call of {@link #sizes}. */
  private final Map<String, Long> histogramMillis = new HashMap<>();

  private SourceConfiguration configuration = SourceConfiguration.UNKNOWN;

  PrometheusHistory(
      PrometheusConnection connection,
      List<List<LabelMatcher>> selectors,
      List<String> droppedLabels,
      Retries retries) {
    this.droppedLabels = droppedLabels;
    this.connection = connection;
    this.selectors = selectors;
    this.retries = retries;
  }

  /** See {@link PrometheusJson#metadata}. It is not retried, so that a wrong URL fails at once. */
  Map<String, byte[]> metadata() {
    try {
      return connection.send("/api/v1/metadata", null, body -> PrometheusJson.metadata(all(body)));
    } catch (IOException e) {
      throw new TransferException(e.getMessage() + "; check the URL and the --source options", e);
    }
  }

  boolean hasSamples(Period period) throws IOException, InterruptedException {
    return send(READ, RemoteRead.request(stored(), period, true), body -> body.read() >= 0);
  }

  /** See {@link RemoteRead#sizes}. */
  SortedMap<String, Long> sizes(Period period) throws IOException, InterruptedException {
    histogramMillis.clear();
    return send(
        READ,
        RemoteRead.request(stored(), period, true),
        body -> RemoteRead.sizes(body, histogramMillis));
  }

  /** The samples of the selected series that also satisfy a matcher. */
  List<SourceSeries> samples(LabelMatcher matcher, Period period)
      throws IOException, InterruptedException {
    List<List<LabelMatcher>> narrowed =
        stored().stream()
            .map(selector -> Stream.concat(selector.stream(), Stream.of(matcher)).toList())
            .toList();
    try {
      List<SourceSeries> found =
          send(
              READ,
              RemoteRead.request(narrowed, period, false),
              body -> RemoteRead.series(all(body)));
      RemoteRead.requireHistograms(found, period, histogramMillis);
      return SourceSeries.merged(found).stream().map(this::withoutDroppedLabels).toList();
    } catch (TransferException e) {
      if (period.lengthMillis() == 1
          || !String.valueOf(e.getMessage()).contains("exceeded sample limit")) {
        throw e;
      }
      List<SourceSeries> halves = new ArrayList<>();
      for (Period half : period.split(2)) {
        halves.addAll(samples(matcher, half));
      }
      return SourceSeries.merged(halves);
    }
  }

  /** Selects the series here, because this endpoint does not know the external labels. */
  List<SourceSeries> exemplars(Period period) throws IOException, InterruptedException {
    String path =
        "/api/v1/query_exemplars?query=%s&start=%s&end=%s"
            .formatted(
                URLEncoder.encode(ALL_SERIES, UTF_8),
                Instant.ofEpochMilli(period.startMillis()),
                Instant.ofEpochMilli(period.endMillis() - 1));
    List<SourceSeries> found = send(path, null, body -> PrometheusJson.exemplars(all(body)));
    Labels external = externalLabels();
    List<SeriesMatcher> matchers = selectors.stream().map(SeriesMatcher::new).toList();
    return found.stream()
        .map(series -> new SourceSeries(external.with(series.labels()), series.items()))
        .filter(series -> matchers.stream().anyMatch(one -> one.matches(series.labels())))
        .map(this::withoutDroppedLabels)
        .toList();
  }

  /** A series' own value of such a label stays, so that distinct series are not merged. */
  private SourceSeries withoutDroppedLabels(SourceSeries series) {
    Labels labels = series.labels();
    return new SourceSeries(
        labels.without(
            droppedLabels.stream()
                .filter(name -> labels.get(name).equals(externalLabels().get(name)))
                .toList()),
        series.items());
  }

  /** Must precede the reads of series. Mimir and some proxies do not serve the configuration. */
  void readConfiguration(Consumer<String> notices) throws IOException, InterruptedException {
    try {
      configuration =
          send("/api/v1/status/config", null, body -> PrometheusJson.configuration(all(body)));
    } catch (TransferException e) {
      if (e.getCause() != null) {
        throw e;
      }
      notices.accept(
          "note: the source does not serve /api/v1/status/config; if it has external labels, then --match, exemplars and the check for overlap may be wrong");
    }
    for (String name : droppedLabels) {
      if (externalLabels().get(name).isEmpty()) {
        throw new TransferException("drop-label: the source has no external label '" + name + "'");
      }
    }
    if (configuration.readsRemotely()) {
      notices.accept(
          "note: the source has remote_read endpoints, and also returns their series; remove them from its configuration to import only its own");
    }
  }

  Labels externalLabels() {
    return configuration.externalLabels();
  }

  private List<List<LabelMatcher>> stored() {
    return selectors.stream().flatMap(selector -> configuration.stored(selector).stream()).toList();
  }

  private <T> T send(String path, byte @Nullable [] request, BodyReader<T> reader)
      throws IOException, InterruptedException {
    try {
      return retries.run(() -> {
        try {
          return connection.send(path, request, reader);
        } catch (IOException e) {
          throw Status.UNAVAILABLE.withDescription(e.getMessage()).asRuntimeException();
        }
      });
    } catch (StatusRuntimeException e) {
      // The advice for a failed call would be about the target.
      throw new TransferException(String.valueOf(e.getStatus().getDescription()), e);
    }
  }

  private static byte[] all(InputStream body) throws IOException {
    byte[] bytes = body.readNBytes(RemoteRead.RESPONSE_BYTES_MAX);
    if (body.read() >= 0) {
      throw new TransferException(
          "a response of the source exceeds 256 MiB; import fewer series at a time with --match");
    }
    return bytes;
  }

  @Override
  public String toString() {
    return connection.toString();
  }
}
