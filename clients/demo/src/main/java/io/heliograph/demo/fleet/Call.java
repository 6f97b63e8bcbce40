package io.heliograph.demo.fleet;

/**
 * A call that an operation makes.
 *
 * @param chance the share of the operation's requests that make it
 * @param repeats how often such a request makes it
 * @param isRequired whether its failure fails the caller
 */
record Call(Target target, double chance, int repeats, boolean isRequired) {}
