package io.heliograph.alerting.delivery;

import com.google.common.net.InetAddresses;
import java.net.Inet4Address;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;

/** The hosts that the operator lets tenants' receivers connect to. Immutable. */
public final class DestinationPolicy {

  /** The policy for the operator's own receivers. */
  public static final DestinationPolicy ANY = of(List.of(), List.of());

  private static final String ALLOWED = "alerts.allowed-destinations";
  private static final String DENIED = "alerts.denied-destinations";

  /** Looks up the addresses of a host. */
  interface Resolver {
    InetAddress[] resolve(String host) throws UnknownHostException;
  }

  private final HostList allowed;
  private final HostList denied;
  private final Resolver resolver;

  DestinationPolicy(List<String> allowed, List<String> denied, Resolver resolver) {
    this.allowed = parse(ALLOWED, allowed);
    this.denied = parse(DENIED, denied);
    this.resolver = resolver;
  }

  /**
   * A policy from the two settings.
   *
   * @param allowed the allowed hosts; empty to allow every host that is not denied
   * @throws IllegalArgumentException that names the setting with an invalid entry
   */
  public static DestinationPolicy of(List<String> allowed, List<String> denied) {
    return new DestinationPolicy(allowed, denied, InetAddress::getAllByName);
  }

  private static HostList parse(String setting, List<String> entries) {
    try {
      return HostList.parse(entries);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(setting + ": " + e.getMessage(), e);
    }
  }

  /**
   * Checks a host by its name and by all addresses that it resolves to.
   *
   * @throws IllegalStateException if it is rejected; the message reveals no address
   */
  void check(String host) {
    if (allowed.isEmpty() && denied.isEmpty()) {
      return;
    }
    List<InetAddress> addresses = resolve(host);
    if (denied.hasName(host) || addresses.stream().anyMatch(this::isDenied)) {
      throw new IllegalStateException("destination rejected: the host is in " + DENIED);
    }
    boolean isInNetworks = !addresses.isEmpty() && addresses.stream().allMatch(allowed::hasAddress);
    if (!allowed.isEmpty() && !allowed.hasName(host) && !isInNetworks) {
      throw new IllegalStateException("destination rejected: the host is not in " + ALLOWED);
    }
  }

  private boolean isDenied(InetAddress address) {
    return denied.hasAddress(address)
        || (address.isAnyLocalAddress() && denied.hasAddress(InetAddress.getLoopbackAddress()))
        || (address instanceof Inet6Address v6
            && InetAddresses.hasEmbeddedIPv4ClientAddress(v6)
            && denied.hasAddress(InetAddresses.getEmbeddedIPv4ClientAddress(v6)));
  }

  /** An unknown host has no addresses: a proxy may still know it. */
  private List<InetAddress> resolve(String host) {
    List<InetAddress> addresses = new ArrayList<>();
    try {
      addresses.addAll(List.of(resolver.resolve(host)));
      if (addresses.stream().anyMatch(InetAddress::isAnyLocalAddress)) {
        // Java connects to this address in place of 0.0.0.0.
        addresses.add(InetAddress.getLocalHost());
      }
    } catch (UnknownHostException e) {
      // The connection attempt reports it.
    }
    try {
      // A proxy reads 0x7f000001 and 0177.0.0.1 as 127.0.0.1, but Java does not.
      if (!InetAddresses.isInetAddress(host)) {
        addresses.add(Inet4Address.ofPosixLiteral(host));
      }
    } catch (IllegalArgumentException e) {
      // The host is not a number.
    }
    return addresses;
  }
}
