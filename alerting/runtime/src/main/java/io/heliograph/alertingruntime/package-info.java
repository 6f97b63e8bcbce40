/**
 * Runs rules and anomaly detection against the stores of one server. Start at {@code
 * rules.ServerRules} and {@code detection.ServerDetection}; both record incidents through {@code
 * incident.Incidents}.
 */
@NullMarked
package io.heliograph.alertingruntime;

import org.jspecify.annotations.NullMarked;
