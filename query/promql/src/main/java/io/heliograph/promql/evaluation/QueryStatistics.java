package io.heliograph.promql.evaluation;

/**
 * The samples and series that the evaluation of a query read.
 *
 * @param samplesRead samples that selectors had at all steps; one that several ranges have counts
 *     in each of them
 * @param peakSamples most samples and values that were held at once, roughly
 * @param seriesSelected series that selectors gave
 * @param samplesPerStep samples at each step of the query, without subqueries' samples
 */
// Read once and never compared.
@SuppressWarnings("ArrayRecordComponent")
public record QueryStatistics(
    long samplesRead, long peakSamples, long seriesSelected, long[] samplesPerStep) {}
