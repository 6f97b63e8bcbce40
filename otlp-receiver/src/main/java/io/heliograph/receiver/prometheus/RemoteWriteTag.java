package io.heliograph.receiver.prometheus;

import static io.heliograph.wire.WireType.BITS;
import static io.heliograph.wire.WireType.FIXED64;
import static io.heliograph.wire.WireType.LENGTH_DELIMITED;
import static io.heliograph.wire.WireType.VARINT;

/**
 * The tags (field number and wire type) of remote write's messages. Messages with compatible fields
 * in both versions share one class.
 */
final class RemoteWriteTag {

  private RemoteWriteTag() {}

  /** Tags of prometheus.WriteRequest, 1.0. */
  static final class WriteRequest {
    static final int TIMESERIES = 1 << BITS | LENGTH_DELIMITED;
    static final int METADATA = 3 << BITS | LENGTH_DELIMITED;

    private WriteRequest() {}
  }

  /** Tags of io.prometheus.write.v2.Request, 2.0. */
  static final class Request {
    static final int SYMBOLS = 4 << BITS | LENGTH_DELIMITED;
    static final int TIMESERIES = 5 << BITS | LENGTH_DELIMITED;

    private Request() {}
  }

  /** Tags of TimeSeries. */
  static final class TimeSeries {
    static final int SAMPLES = 2 << BITS | LENGTH_DELIMITED;
    static final int EXEMPLARS_1 = 3 << BITS | LENGTH_DELIMITED;
    static final int HISTOGRAMS_1 = 4 << BITS | LENGTH_DELIMITED;
    static final int HISTOGRAMS_2 = 3 << BITS | LENGTH_DELIMITED;
    static final int EXEMPLARS_2 = 4 << BITS | LENGTH_DELIMITED;
    static final int METADATA_2 = 5 << BITS | LENGTH_DELIMITED;

    private TimeSeries() {}
  }

  /** Tags of the labels in TimeSeries and Exemplar: messages in 1.0, references in 2.0. */
  static final class Labels {
    static final int LABELS_1 = 1 << BITS | LENGTH_DELIMITED;
    static final int REFERENCES_2 = 1 << BITS | VARINT;
    static final int REFERENCES_2_PACKED = 1 << BITS | LENGTH_DELIMITED;

    private Labels() {}
  }

  /** Tags of Label, 1.0. */
  static final class Label {
    static final int NAME = 1 << BITS | LENGTH_DELIMITED;
    static final int VALUE = 2 << BITS | LENGTH_DELIMITED;

    private Label() {}
  }

  /** Tags of Sample. */
  static final class Sample {
    static final int VALUE = 1 << BITS | FIXED64;
    static final int TIMESTAMP = 2 << BITS | VARINT;
    static final int START_TIMESTAMP = 3 << BITS | VARINT;

    private Sample() {}
  }

  /** Tags of Exemplar, other than its labels. */
  static final class Exemplar {
    static final int VALUE = 2 << BITS | FIXED64;
    static final int TIMESTAMP = 3 << BITS | VARINT;

    private Exemplar() {}
  }

  /** Tags of MetricMetadata, 1.0. */
  static final class MetricMetadata {
    static final int TYPE = 1 << BITS | VARINT;
    static final int METRIC_FAMILY_NAME = 2 << BITS | LENGTH_DELIMITED;
    static final int HELP = 4 << BITS | LENGTH_DELIMITED;
    static final int UNIT = 5 << BITS | LENGTH_DELIMITED;

    private MetricMetadata() {}
  }

  /** Tags of Metadata, 2.0. */
  static final class Metadata {
    static final int TYPE = 1 << BITS | VARINT;
    static final int HELP_REFERENCE = 3 << BITS | VARINT;
    static final int UNIT_REFERENCE = 4 << BITS | VARINT;

    private Metadata() {}
  }

  /** Tags of Histogram. Deltas and counts may be packed or unpacked. */
  static final class Histogram {
    static final int COUNT_INT = 1 << BITS | VARINT;
    static final int COUNT_FLOAT = 2 << BITS | FIXED64;
    static final int SUM = 3 << BITS | FIXED64;
    static final int SCHEMA = 4 << BITS | VARINT;
    static final int ZERO_THRESHOLD = 5 << BITS | FIXED64;
    static final int ZERO_COUNT_INT = 6 << BITS | VARINT;
    static final int ZERO_COUNT_FLOAT = 7 << BITS | FIXED64;
    static final int NEGATIVE_SPANS = 8 << BITS | LENGTH_DELIMITED;
    static final int NEGATIVE_DELTAS = 9 << BITS | VARINT;
    static final int NEGATIVE_DELTAS_PACKED = 9 << BITS | LENGTH_DELIMITED;
    static final int NEGATIVE_COUNTS = 10 << BITS | FIXED64;
    static final int NEGATIVE_COUNTS_PACKED = 10 << BITS | LENGTH_DELIMITED;
    static final int POSITIVE_SPANS = 11 << BITS | LENGTH_DELIMITED;
    static final int POSITIVE_DELTAS = 12 << BITS | VARINT;
    static final int POSITIVE_DELTAS_PACKED = 12 << BITS | LENGTH_DELIMITED;
    static final int POSITIVE_COUNTS = 13 << BITS | FIXED64;
    static final int POSITIVE_COUNTS_PACKED = 13 << BITS | LENGTH_DELIMITED;
    static final int RESET_HINT = 14 << BITS | VARINT;
    static final int TIMESTAMP = 15 << BITS | VARINT;
    static final int CUSTOM_VALUES = 16 << BITS | FIXED64;
    static final int CUSTOM_VALUES_PACKED = 16 << BITS | LENGTH_DELIMITED;
    static final int START_TIMESTAMP = 17 << BITS | VARINT;

    private Histogram() {}
  }

  /** Tags of BucketSpan. */
  static final class BucketSpan {
    static final int OFFSET = 1 << BITS | VARINT;
    static final int LENGTH = 2 << BITS | VARINT;

    private BucketSpan() {}
  }
}
