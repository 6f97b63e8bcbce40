package io.heliograph.query.log;

import io.heliograph.logindex.result.LogContext;
import io.heliograph.logindex.result.LogRecordId;
import io.heliograph.query.call.ApiErrors;
import io.heliograph.query.call.Call;
import io.heliograph.query.call.Precondition;
import io.heliograph.query.records.Logs;

/** Finds a log record with the records that its resource wrote before and after it. */
public final class LogContexts {

  private static final int DEFAULT_NEIGHBOURS = 20;
  private static final int MAX_NEIGHBOURS = 1_000;

  private LogContexts() {}

  /**
   * Returns the record and its neighbours.
   *
   * @param id the record ID from the request
   * @param before the requested number of earlier records, as {@code after} is for later ones; 0
   *     for the default
   * @throws io.grpc.StatusRuntimeException NOT_FOUND if there is no such record
   * @throws io.heliograph.storage.budget.SearchBudgetExceededException if the budget is exhausted
   *     before the record itself is found
   */
  public static LogContext find(Logs logs, Call call, String id, int before, int after) {
    LogRecordId record = id(id);
    int earlier = ApiErrors.limit("before", before, DEFAULT_NEIGHBOURS, MAX_NEIGHBOURS);
    int later = ApiErrors.limit("after", after, DEFAULT_NEIGHBOURS, MAX_NEIGHBOURS);
    return logs.context(call, record, earlier, later)
        .orElseThrow(() -> ApiErrors.notFound("no log record " + id));
  }

  /**
   * Waits until the index has applied the record's frame, if it exists. The ID may come from
   * another server.
   */
  public static Precondition hasArrived(Logs logs, String id) {
    return (tenant, watermark, timeout) ->
        logs.awaitRecord(id(id)).await(tenant, watermark, timeout);
  }

  private static LogRecordId id(String text) {
    try {
      return LogRecordId.parse(text);
    } catch (IllegalArgumentException e) {
      throw ApiErrors.invalid(
          "id", "'" + text + "' (expected: a log record ID from a query response)");
    }
  }
}
