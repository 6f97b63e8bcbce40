package io.heliograph.promql.evaluation;

/**
 * Statistics on the samples and series that a query read.
 *
 * @param samplesRead samples selected over all steps; a sample counts once for each range that
 *     contains it
 * @param peakSamples approximate maximum number of samples and values in memory at once
 * @param seriesSelected series returned by selectors
 * @param samplesPerStep samples at each step of the query, excluding those of subqueries
 */
// Read once and never compared.
@SuppressWarnings("ArrayRecordComponent")
public record QueryStatistics(
    long samplesRead, long peakSamples, long seriesSelected, long[] samplesPerStep) {}
