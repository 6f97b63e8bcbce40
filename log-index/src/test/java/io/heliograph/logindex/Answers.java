package io.heliograph.logindex;

import com.google.protobuf.InvalidProtocolBufferException;
import io.heliograph.logindex.result.LogBatch;
import io.heliograph.logindex.result.LogRecordId;
import io.heliograph.logindex.result.LogResultEntry;
import io.heliograph.logindex.result.SharedMessage;
import io.opentelemetry.proto.common.v1.InstrumentationScope;
import io.opentelemetry.proto.logs.v1.LogRecord;
import io.opentelemetry.proto.resource.v1.Resource;
import java.util.ArrayList;
import java.util.List;

/** Converts responses to the reference model's form. */
final class Answers {

  private Answers() {}

  /** The records of a batch. Receive times are not returned, so they are copied from the model. */
  static List<ModelRecord> records(LogBatch batch) {
    List<ModelRecord> records = new ArrayList<>();
    for (LogResultEntry entry : batch.entries()) {
      records.add(record(batch, entry));
    }
    return records;
  }

  static List<LogRecordId> ids(LogBatch batch) {
    return batch.entries().stream().map(LogResultEntry::id).toList();
  }

  static Resource resource(SharedMessage described) {
    try {
      return Resource.parseFrom(described.message().toArray());
    } catch (InvalidProtocolBufferException e) {
      throw new AssertionError(e);
    }
  }

  static ModelRecord record(LogBatch batch, LogResultEntry entry) {
    SharedMessage resource = batch.resources().get(entry.resource());
    SharedMessage scope = batch.scopes().get(entry.scope());
    try {
      return new ModelRecord(
          entry.id(),
          0,
          Resource.parseFrom(resource.message().toArray()),
          resource.schemaUrl().utf8(),
          InstrumentationScope.parseFrom(scope.message().toArray()),
          scope.schemaUrl().utf8(),
          LogRecord.parseFrom(entry.message().toArray()));
    } catch (InvalidProtocolBufferException e) {
      throw new AssertionError(e);
    }
  }
}
