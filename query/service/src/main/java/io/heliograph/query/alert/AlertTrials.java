package io.heliograph.query.alert;

import io.heliograph.api.v1.AlertReceiver;
import io.heliograph.api.v1.AlertRule;
import io.heliograph.api.v1.PreviewRuleResponse;
import io.heliograph.api.v1.TestReceiverResponse;
import io.heliograph.query.call.Call;
import io.heliograph.storage.search.TimeRange;

/** The port to what knows rules and receivers, to try them out. Thread-safe. */
public interface AlertTrials {

  /**
   * When a rule would have had alerts.
   *
   * @param range has both bounds
   * @throws io.grpc.StatusRuntimeException INVALID_ARGUMENT if the rule makes no sense
   */
  PreviewRuleResponse preview(Call call, AlertRule rule, TimeRange range);

  /**
   * Checks the JSON of a document about alerts; of other kinds it takes everything. Rules whose
   * expressions make no sense are taken, too: their errors are shown where their health is.
   *
   * @throws IllegalArgumentException that says what is wrong
   */
  void check(String kind, String json);

  /**
   * Sends a message to a receiver, whether it is paused or not, and waits for the answer: at most
   * 10 s.
   *
   * @throws io.grpc.StatusRuntimeException INVALID_ARGUMENT if it has no address
   */
  TestReceiverResponse test(String tenant, AlertReceiver receiver) throws InterruptedException;
}
