package io.heliograph.query.admin;

import io.heliograph.api.v1.PreviewDeletionResponse;
import io.heliograph.query.call.Call;
import io.heliograph.query.shard.LocalShard;
import io.heliograph.query.shard.ShardCall;
import io.heliograph.query.shard.ShardMethod;
import io.heliograph.storage.engine.deletion.DeletedRows;
import io.heliograph.storage.filter.Filter;
import io.heliograph.storage.search.TimeRange;
import java.util.List;
import java.util.stream.Stream;

/**
 * Serves the deletions of log records to a front server of the previous release, which expects each
 * shard to erase its own error patterns. Thread-safe.
 */
record PreviousRecordDeletions(
    RecordDeletions records, CopyDeletions copies, DeletionPreviews previews) {

  /** The names that such a server can send. V4 and V7 find words only as written. */
  enum Rules {
    V1,
    V2,
    V3,
    V4,
    V5,
    V6,
    V7
  }

  record Plain(Filter filter, TimeRange range) {}

  record ByRules(Filter filter, TimeRange range, Rules rules) {

    RecordSelection selection() {
      return new RecordSelection(filter, range, rules != Rules.V4 && rules != Rules.V7);
    }
  }

  List<ShardMethod> shardMethods() {
    return List.of(
        ShardCall.of("logs.check-deletion", Plain.class, Boolean.class, (_, _, _) -> true)
            .light()
            .forPreviousRelease(),
        ShardCall.of("logs.check-deletion-rules", ByRules.class, Boolean.class, (_, _, _) -> true)
            .light()
            .forPreviousRelease(),
        ShardCall.of(
                "logs.delete",
                Plain.class,
                DeletedRows.class,
                (shard, call, plain) ->
                    delete(shard, call, new RecordSelection(plain.filter, plain.range)).rows())
            .mutating()
            .forPreviousRelease(),
        ShardCall.of(
                "logs.delete-by-rules",
                ByRules.class,
                RecordDeletions.Deleted.class,
                (shard, call, request) -> delete(shard, call, request.selection()))
            .mutating()
            .forPreviousRelease(),
        ShardCall.of(
                "logs.preview-deletion",
                ByRules.class,
                PreviewDeletionResponse.class,
                (shard, call, request) ->
                    previews.records.part().run(shard, call, request.selection()))
            .forPreviousRelease());
  }

  private RecordDeletions.Deleted delete(LocalShard shard, Call call, RecordSelection selection)
      throws InterruptedException {
    List<String> warnings = copies.deleteNamed(shard, call, selection).unread();
    RecordDeletions.Deleted deleted = records.deleteAndCount(shard, call, selection);
    return new RecordDeletions.Deleted(
        new DeletedRows(
            deleted.rows().count(),
            Stream.concat(deleted.rows().unread().stream(), warnings.stream()).toList()),
        deleted.escapedCount());
  }
}
