package io.heliograph.cli.prometheus;

import static io.heliograph.wire.WireType.BITS;
import static io.heliograph.wire.WireType.FIXED64;
import static io.heliograph.wire.WireType.LENGTH_DELIMITED;
import static io.heliograph.wire.WireType.VARINT;

import io.heliograph.promql.series.Labels;
import io.heliograph.wire.WireWriter;

/** The tags of the messages in Prometheus's package prompb, as MESSAGE_FIELD. */
final class Prompb {

  static final int READ_QUERIES = 1 << BITS | LENGTH_DELIMITED;
  static final int READ_RESPONSE_TYPES = 2 << BITS | VARINT;
  static final int QUERY_START = 1 << BITS | VARINT;
  static final int QUERY_END = 2 << BITS | VARINT;
  static final int QUERY_MATCHERS = 3 << BITS | LENGTH_DELIMITED;
  static final int MATCHER_TYPE = 1 << BITS | VARINT;
  static final int MATCHER_NAME = 2 << BITS | LENGTH_DELIMITED;
  static final int MATCHER_VALUE = 3 << BITS | LENGTH_DELIMITED;

  static final int RESPONSE_RESULTS = 1 << BITS | LENGTH_DELIMITED;

  /** The series of a QueryResult, a ChunkedReadResponse and a WriteRequest. */
  static final int SERIES = 1 << BITS | LENGTH_DELIMITED;

  /** The labels of a TimeSeries, a ChunkedSeries and an Exemplar. */
  static final int LABELS = 1 << BITS | LENGTH_DELIMITED;

  static final int LABEL_NAME = 1 << BITS | LENGTH_DELIMITED;
  static final int LABEL_VALUE = 2 << BITS | LENGTH_DELIMITED;
  static final int SERIES_SAMPLES = 2 << BITS | LENGTH_DELIMITED;
  static final int SERIES_EXEMPLARS = 3 << BITS | LENGTH_DELIMITED;
  static final int SERIES_HISTOGRAMS = 4 << BITS | LENGTH_DELIMITED;
  static final int SAMPLE_VALUE = 1 << BITS | FIXED64;
  static final int SAMPLE_TIMESTAMP = 2 << BITS | VARINT;
  static final int HISTOGRAM_SUM = 3 << BITS | FIXED64;
  static final int HISTOGRAM_TIMESTAMP = 15 << BITS | VARINT;
  static final int EXEMPLAR_VALUE = 2 << BITS | FIXED64;
  static final int EXEMPLAR_TIMESTAMP = 3 << BITS | VARINT;

  static final int CHUNKED_SERIES_CHUNKS = 2 << BITS | LENGTH_DELIMITED;
  static final int CHUNK_MIN_TIME = 1 << BITS | VARINT;
  static final int CHUNK_TYPE = 3 << BITS | VARINT;
  static final int CHUNK_DATA = 4 << BITS | LENGTH_DELIMITED;

  static final int WRITE_METADATA = 3 << BITS | LENGTH_DELIMITED;
  static final int METADATA_TYPE = 1 << BITS | VARINT;
  static final int METADATA_FAMILY = 2 << BITS | LENGTH_DELIMITED;
  static final int METADATA_HELP = 4 << BITS | LENGTH_DELIMITED;
  static final int METADATA_UNIT = 5 << BITS | LENGTH_DELIMITED;

  private Prompb() {}

  static void write(Labels labels, WireWriter out) {
    labels.forEach((name, value) ->
        out.begin(LABELS).string(LABEL_NAME, name).string(LABEL_VALUE, value).end());
  }
}
