package io.heliograph.query.shard.transport;

import java.util.List;

/**
 * A server's report on itself and its shard. Servers exchange reports as a health probe.
 *
 * @param zone its availability zone; empty if unknown
 * @param isReady whether it serves queries: it has caught up with its log, or no replica has
 * @param addresses the running servers of its shard, from their heartbeats
 * @param topicId the ID of the topic that it consumes
 */
public record ReplicaReport(
    int shard, String zone, boolean isReady, List<String> addresses, String topicId) {}
