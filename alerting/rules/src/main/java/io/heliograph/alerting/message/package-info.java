/**
 * Messages about alerts, in the form of each kind of receiver: Alertmanager's API and webhook
 * message, Slack's blocks, an Adaptive Card, a PagerDuty event, the text of an e-mail.
 *
 * <p>Starting point: {@link io.heliograph.alerting.message.Message}; {@code Digest} has the words
 * that all forms for people share. Everything is immutable, and nothing is sent here.
 */
@NullMarked
package io.heliograph.alerting.message;

import org.jspecify.annotations.NullMarked;
