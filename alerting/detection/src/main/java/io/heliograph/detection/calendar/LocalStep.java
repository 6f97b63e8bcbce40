package io.heliograph.detection.calendar;

/**
 * A step's position in a tenant's calendar.
 *
 * @param secondOfDay the time of day in seconds, on the local clock
 * @param isSpecialDay whether the day has a closure, so that it must not change seasonal baselines
 * @param isClosed whether a closure covers the step, so that no traffic is expected
 * @param isAfterClockChange whether daylight saving time began or ended in the last two weeks
 */
public record LocalStep(
    long unixSeconds,
    int secondOfDay,
    boolean isWeekend,
    boolean isSpecialDay,
    boolean isClosed,
    boolean isAfterClockChange) {}
