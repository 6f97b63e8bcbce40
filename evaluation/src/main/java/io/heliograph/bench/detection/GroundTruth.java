package io.heliograph.bench.detection;

import java.util.List;

/**
 * The facts about a fleet that its alerts are scored against.
 *
 * @param callsPerSecond the call rate of each service's busiest operation
 */
record GroundTruth(
    FleetCallTree calls,
    List<Double> callsPerSecond,
    List<InjectedFault> faults,
    List<HarmlessEvents.Spike> spikes) {}
