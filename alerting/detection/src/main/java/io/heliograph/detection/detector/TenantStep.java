package io.heliograph.detection.detector;

import io.heliograph.detection.calendar.LocalStep;

/**
 * The circumstances of a tenant in a step, which all its services share.
 *
 * @param pauseSeconds how long the tenant has had no spans, including this step
 * @param level the tenant's traffic relative to its baseline; see {@link
 *     io.heliograph.detection.model.ServiceStep#tenantLevel}
 */
record TenantStep(LocalStep time, long pauseSeconds, double level) {}
