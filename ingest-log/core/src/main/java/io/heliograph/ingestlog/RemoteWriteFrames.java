package io.heliograph.ingestlog;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.heliograph.wire.MalformedOtlpException;
import io.heliograph.wire.OtlpTag;
import io.heliograph.wire.Slice;
import io.heliograph.wire.WireCursor;
import io.heliograph.wire.metric.PrometheusMetadata;

/**
 * Recognizes frames that were translated from Prometheus remote write. It reads the payload, so it
 * also works for the parts of a split request, and for the results of rules.
 */
public final class RemoteWriteFrames {

  private static final byte[] KEY = PrometheusMetadata.SERIES.getBytes(UTF_8);

  /** The fields from a request to the first metadata key of its first metric. */
  private static final int[] PATH = {
    OtlpTag.Request.RESOURCE,
    OtlpTag.ResourceItems.SCOPE_ITEMS,
    OtlpTag.ScopeItems.ITEMS,
    OtlpTag.Metric.METADATA,
    OtlpTag.KeyValue.KEY
  };

  private RemoteWriteFrames() {}

  /** Accepts any payload. */
  public static boolean isRemoteWrite(IngestFrame frame) {
    if (frame.kind() != FrameKind.METRICS) {
      return false;
    }
    Slice message = new Slice().wrap(frame.payload(), frame.payloadOffset(), frame.payloadLength());
    WireCursor cursor = new WireCursor();
    try {
      for (int tag : PATH) {
        if (!advanceTo(cursor.reset(message), tag)) {
          return false;
        }
        message.wrap(cursor);
      }
      return message.contentEquals(KEY);
    } catch (MalformedOtlpException e) {
      return false;
    }
  }

  private static boolean advanceTo(WireCursor cursor, int tag) {
    while (cursor.nextField()) {
      if (cursor.tag() == tag) {
        return true;
      }
    }
    return false;
  }
}
