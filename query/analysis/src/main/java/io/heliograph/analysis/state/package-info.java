/**
 * The state of each service, operation and dependency. Start at {@link
 * io.heliograph.analysis.state.StateApi}. {@code WorkStates} takes the work of services from the
 * tenant's {@code WorkHistory} through {@code CachedWork}, or else from the rollups. {@code
 * RequestReads} reads that of operations and dependencies. {@code ServiceWork} sorts their spans
 * into kinds of work. In the {@code RequestHistory} of each, {@code Faults} and {@code Pause} find
 * symptoms. {@code IncidentSymptoms} adds those of incidents, and {@code StateDecision} combines
 * them. All work runs on the call's thread.
 */
@NullMarked
package io.heliograph.analysis.state;

import org.jspecify.annotations.NullMarked;
