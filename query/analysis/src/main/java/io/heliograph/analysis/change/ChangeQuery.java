package io.heliograph.analysis.change;

import io.heliograph.api.v1.GetChangesRequest;
import io.heliograph.query.call.ApiErrors;
import io.heliograph.query.call.Call;
import io.heliograph.storage.search.TimeRange;

/**
 * The parameters of a GetChanges call.
 *
 * @param limit the maximum length of each list
 */
record ChangeQuery(Call call, ComparedRanges ranges, ChangeSelection selection, int limit) {

  private static final int DEFAULT_LIMIT = 10;
  static final int MAX_LIMIT = 100;

  /**
   * Parses a request.
   *
   * @throws io.grpc.StatusRuntimeException INVALID_ARGUMENT if the request is invalid
   */
  static ChangeQuery of(Call call, GetChangesRequest request) {
    return new ChangeQuery(
        call,
        ComparedRanges.of(request),
        ChangeSelection.of(request),
        ApiErrors.limit("limit", request.getLimit(), DEFAULT_LIMIT, MAX_LIMIT));
  }

  ChangeQuery of(ChangeSelection other) {
    return new ChangeQuery(call, ranges, other, limit);
  }

  ChangeQuery against(TimeRange baseline) {
    return new ChangeQuery(call, new ComparedRanges(ranges.range(), baseline), selection, limit);
  }
}
