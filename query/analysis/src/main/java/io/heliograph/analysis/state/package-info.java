/**
 * The state of each service, operation and dependency. Start at {@link
 * io.heliograph.analysis.state.StateApi}. {@code RequestHistory} and {@code IncidentSymptoms} find
 * symptoms, and {@code StateDecision} combines them. All work runs on the call's thread.
 */
@NullMarked
package io.heliograph.analysis.state;

import org.jspecify.annotations.NullMarked;
