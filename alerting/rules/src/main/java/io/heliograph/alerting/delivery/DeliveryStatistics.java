package io.heliograph.alerting.delivery;

/**
 * How telling one receiver goes: alerts for an Alertmanager, messages for all others.
 *
 * @param receiver its address, without what may be secret
 * @param sent taken by the receiver since the start
 * @param dropped given up, or pushed out of the queue
 * @param waiting in the queue now
 */
public record DeliveryStatistics(String receiver, long sent, long dropped, int waiting) {

  /** The sum of two of the same receiver. */
  public DeliveryStatistics plus(DeliveryStatistics other) {
    return new DeliveryStatistics(
        receiver, sent + other.sent, dropped + other.dropped, waiting + other.waiting);
  }
}
