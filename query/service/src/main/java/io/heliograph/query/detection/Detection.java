package io.heliograph.query.detection;

import io.heliograph.api.v1.ChangeModelRequest;
import io.heliograph.api.v1.ChangeModelResponse;
import io.heliograph.api.v1.GetDetectionHealthResponse;
import io.heliograph.api.v1.GetExpectationResponse;
import io.heliograph.api.v1.GetIncidentResponse;
import io.heliograph.api.v1.IncidentLabel;
import io.heliograph.api.v1.LabelIncidentResponse;
import io.heliograph.query.call.Call;
import java.util.List;
import java.util.Optional;

/** The server's incidents and usual values. Thread-safe. */
public interface Detection {

  /** All incidents of a tenant that are kept, with their history, in no order. */
  List<GetIncidentResponse> incidents(String tenant);

  /** Empty if there is none, or none any more. */
  Optional<GetIncidentResponse> incident(String tenant, String id);

  /**
   * Keeps what somebody says that an incident was, and learns from it.
   *
   * @param label one without a verdict takes an earlier label back
   * @return empty if there is no such incident
   * @throws io.grpc.StatusRuntimeException UNAVAILABLE if it can't be kept now
   */
  Optional<LabelIncidentResponse> label(String tenant, String id, IncidentLabel label)
      throws InterruptedException;

  /** The observed and the usual values. */
  GetExpectationResponse expectation(Call call, ExpectationQuery query);

  /** How well the detection does for a tenant. */
  GetDetectionHealthResponse health(String tenant);

  /**
   * Puts another model on trial, or ends a trial one way or the other.
   *
   * @param request with an action, and with settings that there are if it needs them
   * @throws io.grpc.StatusRuntimeException FAILED_PRECONDITION with the figures if that would be
   *     worse; UNAVAILABLE if it can't be kept now
   */
  ChangeModelResponse changeModel(String tenant, ChangeModelRequest request, String principal)
      throws InterruptedException;
}
