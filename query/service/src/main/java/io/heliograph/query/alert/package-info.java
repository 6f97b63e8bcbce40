/**
 * Alerts that people make in the product: their documents, the results of their rules, and trial
 * runs.
 *
 * <p>Starting points: {@link io.heliograph.query.alert.AlertApi} serves them; {@link
 * io.heliograph.query.alert.AlertTrials} is provided by the server to try them; {@link
 * io.heliograph.query.alert.AlertQueries} evaluates expressions in all languages.
 */
@NullMarked
package io.heliograph.query.alert;

import org.jspecify.annotations.NullMarked;
