package io.heliograph.wire.log;

import io.heliograph.wire.OriginVisitor;

/** Visits a log request: each resource, each of its scopes, and each of their log records. */
public interface LogVisitor extends OriginVisitor {

  /** A log record of the resource and scope visited last. */
  void logRecord(LogRecordView logRecord);
}
