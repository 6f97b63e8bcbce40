package io.heliograph.alerting.delivery;

/**
 * Delivery counts for one receiver: of alerts for an Alertmanager, of messages otherwise.
 *
 * @param receiver its address, without parts that may be secret
 * @param sent the number of messages accepted by the receiver since startup
 * @param failed the number of failed attempts
 * @param dropped the number of messages that were given up
 * @param waiting the number of messages that are due
 */
public record DeliveryStatistics(
    String receiver, long sent, long failed, long dropped, int waiting) {

  /** Adds two statistics of the same receiver. */
  public DeliveryStatistics plus(DeliveryStatistics other) {
    return new DeliveryStatistics(
        receiver,
        sent + other.sent,
        failed + other.failed,
        dropped + other.dropped,
        waiting + other.waiting);
  }
}
