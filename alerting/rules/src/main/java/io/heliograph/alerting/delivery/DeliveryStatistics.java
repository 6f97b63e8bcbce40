package io.heliograph.alerting.delivery;

/**
 * Delivery counts for one receiver: of alerts for an Alertmanager, of messages otherwise.
 *
 * @param receiver its address, without parts that may be secret
 * @param sent accepted by the receiver since startup
 * @param dropped failed permanently, or evicted from a full queue
 * @param waiting currently queued
 */
public record DeliveryStatistics(String receiver, long sent, long dropped, int waiting) {

  /** Adds two statistics of the same receiver. */
  public DeliveryStatistics plus(DeliveryStatistics other) {
    return new DeliveryStatistics(
        receiver, sent + other.sent, dropped + other.dropped, waiting + other.waiting);
  }
}
