package io.heliograph.logindex.record;

import io.heliograph.storage.page.ColumnKey;

/**
 * The columns of a record page, other than those of attributes, resources and scopes. The names are
 * part of the on-disk format.
 *
 * <p>A column has one value per record unless noted otherwise. A field that most records lack has
 * one value per record that has it.
 */
final class RecordColumns {

  /**
   * Order time: the record's time, else its observed time, else its receive time. A time in a wrong
   * unit counts as absent.
   */
  static final ColumnKey ORDER_TIME = ColumnKey.intrinsic("order.time");

  /** {@link TimeForm} of each record. */
  static final ColumnKey TIME_FORM = ColumnKey.intrinsic("time.form");

  /** The timestamp as sent (unsigned), only for records where it differs from the order time. */
  static final ColumnKey OTHER_TIME = ColumnKey.intrinsic("time.other");

  /** Observed time minus order time, wrapping, of the records that have an observed time. */
  static final ColumnKey OBSERVED_LAG = ColumnKey.intrinsic("observed.lag");

  /** Severity number; 0 if absent. */
  static final ColumnKey SEVERITY = ColumnKey.intrinsic("severity");

  /**
   * For records without a severity number: the severity detected by {@link
   * io.heliograph.logindex.body.RecordLevel} when the page was written, or 0. Optional.
   */
  static final ColumnKey FOUND_SEVERITY = ColumnKey.intrinsic("severity.found");

  /** Severity text; empty if absent. */
  static final ColumnKey SEVERITY_TEXT = ColumnKey.intrinsic("severity.text");

  /** Event name; empty if absent. */
  static final ColumnKey EVENT_NAME = ColumnKey.intrinsic("event.name");

  /** Trace ID, 16 bytes; empty if absent or invalid. */
  static final ColumnKey TRACE_ID = ColumnKey.intrinsic("trace.id");

  /** Span ID, 8 bytes; empty if absent or invalid. */
  static final ColumnKey SPAN_ID = ColumnKey.intrinsic("span.id");

  /**
   * Whether a record without a trace ID may have one in its attributes or its body. Optional:
   * without it, any record may.
   */
  static final ColumnKey TRACE_WRITTEN = ColumnKey.intrinsic("trace.written");

  /** OTLP flags. */
  static final ColumnKey FLAGS = ColumnKey.intrinsic("flags");

  /** Dropped attributes count. */
  static final ColumnKey DROPPED = ColumnKey.intrinsic("dropped");

  /** Code of the {@link io.heliograph.storage.attribute.ValueType} of the body. */
  static final ColumnKey BODY_TYPE = ColumnKey.intrinsic("body.type");

  /** Bodies that are strings. */
  static final ColumnKey BODY_TEXT = ColumnKey.intrinsic("body.text");

  /**
   * For each entry of {@link #BODY_TEXT} after the examples, its example; see {@link
   * BodyTemplates}.
   */
  static final ColumnKey BODY_EXAMPLE = ColumnKey.intrinsic("body.example");

  /** The {@link MapLetters} of the bodies that are maps, if those are a minority. */
  static final ColumnKey BODY_LETTERS = ColumnKey.intrinsic("body.letters");

  /** Bodies that are booleans. */
  static final ColumnKey BODY_BOOL = ColumnKey.intrinsic("body.bool");

  /** Bodies that are integers. */
  static final ColumnKey BODY_INT = ColumnKey.intrinsic("body.int");

  /** Bodies that are doubles. */
  static final ColumnKey BODY_DOUBLE = ColumnKey.intrinsic("body.double");

  /** Bodies that are arrays, as encoded ArrayValue. */
  static final ColumnKey BODY_ARRAY = ColumnKey.intrinsic("body.array");

  /** Bodies that are maps, as encoded KeyValueList. */
  static final ColumnKey BODY_KVLIST = ColumnKey.intrinsic("body.kvlist");

  /** Bodies that are bytes. */
  static final ColumnKey BODY_BYTES = ColumnKey.intrinsic("body.bytes");

  /** Bodies of any other type, as encoded AnyValue. */
  static final ColumnKey BODY_VERBATIM = ColumnKey.intrinsic("body.verbatim");

  /** Log offset of each frame part. A part is a run of consecutive records from one frame. */
  static final ColumnKey PART_OFFSET = ColumnKey.intrinsic("part.offset");

  /** When the frame of each part was received, unix nanoseconds. */
  static final ColumnKey PART_RECEIVED = ColumnKey.intrinsic("part.received");

  /** Index in its frame of the first record of each part. */
  static final ColumnKey PART_FIRST = ColumnKey.intrinsic("part.first");

  /** Number of records of each part. */
  static final ColumnKey PART_ROWS = ColumnKey.intrinsic("part.rows");

  /**
   * One value, the page's {@linkplain ServiceSets service set}. Absent if it can have any service.
   */
  static final ColumnKey SERVICE_SET = ColumnKey.intrinsic("cluster");

  private RecordColumns() {}
}
