/**
 * Decides when work is due. An {@link io.heliograph.analysis.schedule.Activity} has the times of
 * earlier work, and {@code ActivityDocuments} keeps it beyond the retention of spans. {@code
 * WeeklyPattern} derives from it whether a time has work. A job also has a {@code Timetable}, which
 * is stated or guessed. The package starts no threads.
 */
@NullMarked
package io.heliograph.analysis.schedule;

import org.jspecify.annotations.NullMarked;
