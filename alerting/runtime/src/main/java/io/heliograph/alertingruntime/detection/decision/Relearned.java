package io.heliograph.alertingruntime.detection.decision;

/**
 * From some time on a service's models come from a fresh detector that was given its steps until
 * then.
 *
 * @param unixSeconds from the first step that doesn't begin earlier
 * @param fromUnixSeconds of the first step that it was given
 */
public record Relearned(long unixSeconds, String service, long fromUnixSeconds) {}
