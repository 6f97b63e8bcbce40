package io.heliograph.receiver.prometheus;

import com.linecorp.armeria.common.HttpHeaderNames;
import com.linecorp.armeria.common.MediaType;
import com.linecorp.armeria.common.RequestHeaders;
import io.heliograph.receiver.prometheus.RemoteWriteTag.Request;
import io.heliograph.receiver.prometheus.RemoteWriteTag.TimeSeries;
import io.heliograph.receiver.prometheus.RemoteWriteTag.WriteRequest;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** The versions of remote write, with the field numbers in which they differ. */
enum RemoteWriteVersion {
  V1(
      "prometheus.WriteRequest",
      "remote-write/1.0",
      WriteRequest.TIMESERIES,
      TimeSeries.HISTOGRAMS_1,
      TimeSeries.EXEMPLARS_1),
  V2(
      "io.prometheus.write.v2.Request",
      "remote-write/2.0",
      Request.TIMESERIES,
      TimeSeries.HISTOGRAMS_2,
      TimeSeries.EXEMPLARS_2);

  private final String messageName;
  private final String protocol;
  private final int seriesTag;
  private final int histogramsTag;
  private final int exemplarsTag;

  RemoteWriteVersion(
      String messageName, String protocol, int seriesTag, int histogramsTag, int exemplarsTag) {
    this.messageName = messageName;
    this.protocol = protocol;
    this.seriesTag = seriesTag;
    this.histogramsTag = histogramsTag;
    this.exemplarsTag = exemplarsTag;
  }

  /**
   * The version that the {@code proto} parameter of the Content-Type names; 1.0 without that
   * parameter; empty if the type is not remote write.
   */
  static Optional<RemoteWriteVersion> of(RequestHeaders headers) {
    if (!headers.contains(HttpHeaderNames.CONTENT_TYPE)) {
      return Optional.of(V1);
    }
    MediaType type = headers.contentType();
    if (type == null || !"application/x-protobuf".equals(type.type() + "/" + type.subtype())) {
      return Optional.empty();
    }
    List<String> names = type.parameters().getOrDefault("proto", List.of(V1.messageName));
    return Arrays.stream(values())
        .filter(version -> names.equals(List.of(version.messageName)))
        .findFirst();
  }

  /** The full name of the version's message. */
  String messageName() {
    return messageName;
  }

  /** The name that the ingest feed shows. */
  String protocol() {
    return protocol;
  }

  /** The field of the request that is a series. */
  int seriesTag() {
    return seriesTag;
  }

  /** The field of a series that is a histogram. */
  int histogramsTag() {
    return histogramsTag;
  }

  /** The field of a series that is an exemplar. */
  int exemplarsTag() {
    return exemplarsTag;
  }
}
