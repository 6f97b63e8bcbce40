package io.heliograph.receiver.prometheus;

import io.heliograph.base.tenant.ServiceScope;
import io.heliograph.receiver.ingest.FullException;
import io.heliograph.receiver.ingest.RequestBuffer;
import io.heliograph.receiver.prometheus.RemoteWriteTag.Exemplar;
import io.heliograph.receiver.prometheus.RemoteWriteTag.Sample;
import io.heliograph.receiver.prometheus.RemoteWriteTag.TimeSeries;
import io.heliograph.receiver.translation.DefectException;
import io.heliograph.receiver.translation.LabelSet;
import io.heliograph.receiver.translation.RequestPieces;
import io.heliograph.wire.Slice;
import io.heliograph.wire.WireCursor;
import io.heliograph.wire.metric.PrometheusReplica;
import java.nio.charset.StandardCharsets;

/**
 * Translates one remote write request into an OTLP metrics request. Invalid series and samples are
 * dropped, and the rest is kept.
 *
 * <p>Used once. Confined to one thread.
 */
final class RemoteWriteTranslation {

  private static final byte[] REPLICA = PrometheusReplica.STORED.getBytes(StandardCharsets.UTF_8);

  private final RemoteWriteVersion version;
  private final Slice body;
  private final SeriesLabelReader labelReader;
  private final RequestPieces pieces;
  private final WriteTally tally;
  private final byte[] replicaLabel;
  private final SeriesWriter writer;
  private final WireCursor itemCursor = new WireCursor();
  private final WireCursor valueCursor = new WireCursor();
  private final LabelSet labels = new LabelSet();
  private final FastPathSeries fastPath = new FastPathSeries();
  private final LabelSet exemplarLabels = new LabelSet();
  private final NativeHistogram histogram = new NativeHistogram();
  private final Slice series = new Slice();
  private final Slice exemplar = new Slice();

  /**
   * @param body the message
   * @param labelReader reads the request's labels and metadata
   * @param target receives the OTLP request
   * @param replicaLabel a label to store under the name that queries know for replicas; may be
   *     empty
   */
  RemoteWriteTranslation(
      RemoteWriteVersion version,
      Slice body,
      SeriesLabelReader labelReader,
      RequestBuffer target,
      WriteTally tally,
      String replicaLabel) {
    this.version = version;
    this.body = body;
    this.labelReader = labelReader;
    this.pieces = new RequestPieces(target, body.length());
    this.writer = new SeriesWriter(pieces.out());
    this.tally = tally;
    this.replicaLabel = replicaLabel.getBytes(StandardCharsets.UTF_8);
  }

  /**
   * Translates the message.
   *
   * @param services the series of other services are dropped here, so that they do not count as
   *     written
   * @throws FullException if the target is full
   * @throws io.heliograph.wire.MalformedOtlpException if the message is malformed
   */
  void translate(ServiceScope services) throws FullException {
    WireCursor request = new WireCursor().reset(body);
    while (request.nextField()) {
      if (request.tag() != version.seriesTag()) {
        labelReader.readShared(request);
      }
    }
    request.reset(body);
    while (request.nextField()) {
      if (request.tag() == version.seriesTag()) {
        translateSeries(series.wrap(request), services);
      }
    }
    drain();
  }

  private void translateSeries(Slice message, ServiceScope services) throws FullException {
    boolean needsLabels = replicaLabel.length > 0;
    boolean isFastPath;
    labels.clear();
    fastPath.collectInto(needsLabels ? labels : null);
    try {
      isFastPath = labelReader.readFastPath(message, fastPath);
      if (isFastPath && !needsLabels) {
        writer.begin(fastPath, labelReader.metadata(message, fastPath.name()));
      } else {
        if (!isFastPath) {
          labels.clear();
          readLabels(message);
        }
        if (needsLabels) {
          labels.rename(replicaLabel, REPLICA);
        }
        writer.begin(labels, labelReader.metadata(message, labels.value(SeriesWriter.METRIC_NAME)));
      }
    } catch (DefectException e) {
      tally.drop(countItems(message), e.defect(), labels);
      return;
    }
    if (!services.isAll() && !services.contains(writer.service())) {
      tally.drop(countItems(message), SeriesDefect.OUTSIDE_SCOPE, labelsToReport(message));
      return;
    }
    itemCursor.reset(isFastPath ? fastPath.samples() : message);
    while (itemCursor.nextField()) {
      try {
        translateItem();
      } catch (DefectException e) {
        tally.drop(1, e.defect(), labelsToReport(message));
      }
      if (pieces.isDue()) {
        pieces.reserveFor((double) (message.end() - body.offset()) / body.length());
        drain();
      }
    }
  }

  private void readLabels(Slice message) throws DefectException {
    labelReader.readLabels(message, labels);
    labels.complete();
  }

  /**
   * The current series' labels for an error message. A fast-path series has them read only here.
   */
  private LabelSet labelsToReport(Slice message) {
    if (labels.size() == 0) {
      try {
        readLabels(message);
      } catch (DefectException e) {
        throw new IllegalStateException("a series on the fast path has invalid labels", e);
      }
    }
    return labels;
  }

  private boolean isItem(int tag) {
    return tag == TimeSeries.SAMPLES
        || tag == version.histogramsTag()
        || tag == version.exemplarsTag();
  }

  private long countItems(Slice message) {
    long items = 0;
    itemCursor.reset(message);
    while (itemCursor.nextField()) {
      items += isItem(itemCursor.tag()) ? 1 : 0;
    }
    return items;
  }

  private void translateItem() throws DefectException {
    int tag = itemCursor.tag();
    if (tag == TimeSeries.SAMPLES) {
      translateSample();
    } else if (tag == version.histogramsTag()) {
      histogram.read(itemCursor);
      SampleTime time = histogram.time();
      writer.histogram(time, histogram);
      tally.histogram(time);
    } else if (tag == version.exemplarsTag()) {
      translateExemplar(exemplar.wrap(itemCursor));
    }
  }

  private void translateSample() throws DefectException {
    long valueBits = 0;
    long unixMillis = 0;
    long startUnixMillis = 0;
    valueCursor.reset(itemCursor.array(), itemCursor.offset(), itemCursor.length());
    while (valueCursor.nextField()) {
      switch (valueCursor.tag()) {
        case Sample.VALUE -> valueBits = valueCursor.fixed64();
        case Sample.TIMESTAMP -> unixMillis = valueCursor.varint();
        case Sample.START_TIMESTAMP -> startUnixMillis = valueCursor.varint();
        default -> {}
      }
    }
    SampleTime time = SampleTime.ofMillis(unixMillis, startUnixMillis);
    writer.sample(time, valueBits);
    tally.sample(time);
  }

  private void translateExemplar(Slice message) throws DefectException {
    long valueBits = 0;
    long unixMillis = 0;
    valueCursor.reset(message);
    while (valueCursor.nextField()) {
      switch (valueCursor.tag()) {
        case Exemplar.VALUE -> valueBits = valueCursor.fixed64();
        case Exemplar.TIMESTAMP -> unixMillis = valueCursor.varint();
        default -> {}
      }
    }
    exemplarLabels.clear();
    labelReader.readLabels(message, exemplarLabels);
    exemplarLabels.complete();
    SampleTime time = SampleTime.ofMillis(unixMillis, 0);
    writer.exemplar(time, valueBits, exemplarLabels);
    tally.exemplar(time);
  }

  private void drain() throws FullException {
    writer.finish();
    pieces.move();
  }
}
