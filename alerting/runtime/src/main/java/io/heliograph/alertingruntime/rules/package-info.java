/**
 * Connects the rules of {@code alerting} with the rest of the server: they read the metric store,
 * their results go into the ingest log like received data, and the query port reports their state.
 *
 * <p>Starting point: {@link io.heliograph.alertingruntime.rules.ServerRules}.
 */
@NullMarked
package io.heliograph.alertingruntime.rules;

import org.jspecify.annotations.NullMarked;
