package io.heliograph.tracestore.catalogue;

import io.heliograph.tracestore.red.GraphNode;
import io.heliograph.tracestore.red.Red;

/**
 * The calls from one node of the service graph to another.
 *
 * @param red measured at the caller, or at the consumer for received messages
 */
public record ServiceCall(GraphNode from, GraphNode to, Red red) {}
