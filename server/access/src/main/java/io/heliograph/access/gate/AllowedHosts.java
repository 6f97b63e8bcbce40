package io.heliograph.access.gate;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.base.Ascii;
import com.google.common.base.Suppliers;
import com.google.common.net.InetAddresses;
import com.linecorp.armeria.common.util.SystemInfo;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * The names that a port accepts in the {@code Host} header. DNS rebinding points a name of another
 * site at this machine, so the port accepts only names that no other site controls. An IP address
 * involves no DNS and is always accepted. Thread-safe.
 */
public final class AllowedHosts {

  /** Turns the check off. */
  public static final AllowedHosts ANY = new AllowedHosts(Set.of("*"), true);

  /**
   * Names for loopback, and for this machine as seen from its containers. None is in public DNS.
   */
  private static final List<String> LOCAL =
      List.of(
          "localhost",
          "*.localhost",
          "localhost.localdomain",
          "ip6-localhost",
          "host.docker.internal",
          "gateway.docker.internal",
          "host.containers.internal",
          "host.lima.internal",
          "host.minikube.internal");

  /**
   * Names that public DNS cannot resolve, by which containers and pods call each other: {@code
   * heliograph} in Compose, or {@code heliograph.watch.svc.cluster.local} in Kubernetes. {@code
   * heliograph.watch} is none of them, because a namespace may be a top-level domain.
   */
  private static final Pattern PRIVATE =
      Pattern.compile("[\\w-]+|[\\w.-]+\\.(svc|local|internal|home\\.arpa)");

  private static final Pattern NAME = Pattern.compile("\\*|(\\*\\.)?[\\w-][\\w.-]*");
  private static final Pattern DOT_AND_PORT = Pattern.compile("\\.?(:\\d*)?$");

  /** Needs a DNS query, so it is looked up only when no other name matches. */
  private static final Supplier<CompletableFuture<String>> QUALIFIED_NAME =
      Suppliers.memoize(() ->
          CompletableFuture.supplyAsync(AllowedHosts::qualifiedName, Thread::startVirtualThread));

  private final Set<String> names;
  private final boolean acceptsPrivateNames;

  private AllowedHosts(Set<String> names, boolean acceptsPrivateNames) {
    this.names = names;
    this.acceptsPrivateNames = acceptsPrivateNames;
  }

  /**
   * Loopback names, the machine's own name, and further names.
   *
   * @param others host names, {@code *.DOMAIN} or {@code *}; a port is ignored
   * @throws IllegalArgumentException if an entry is none of these
   */
  public static AllowedHosts localAnd(Collection<String> others) {
    Set<String> names = new HashSet<>(LOCAL);
    String machine = hostOf(SystemInfo.hostname());
    names.add(machine);
    names.add(machine.split("\\.", 2)[0]);
    for (String other : others) {
      String name = hostOf(other.strip());
      checkArgument(
          NAME.matcher(name).matches() || isAddress(name) || isAddress(other),
          "'%s' (expected: a host name without scheme or path, *.DOMAIN, or *)",
          other);
      names.add(name);
    }
    return new AllowedHosts(Set.copyOf(names), false);
  }

  /**
   * These hosts, and the names of private networks. Any machine on such a network can claim one, so
   * they are only for a port that those machines can reach anyway.
   */
  public AllowedHosts andPrivateNames() {
    return new AllowedHosts(names, true);
  }

  /**
   * The result is complete at once, unless it waits for the lookup of the machine's qualified name.
   *
   * @param authority the value of the header, with or without a port
   */
  CompletableFuture<Boolean> accepts(String authority) {
    return names.contains("*") || isListed(hostOf(authority))
        ? CompletableFuture.completedFuture(true)
        : QUALIFIED_NAME.get().thenApply(hostOf(authority)::equals);
  }

  private boolean isListed(String host) {
    return names.contains(host)
        || isAddress(host)
        || (acceptsPrivateNames && PRIVATE.matcher(host).matches())
        || names.stream()
            .anyMatch(name -> name.startsWith("*") && host.endsWith(name.substring(1)));
  }

  private static boolean isAddress(String host) {
    return InetAddresses.isUriInetAddress(host) || InetAddresses.isInetAddress(host);
  }

  private static String hostOf(String authority) {
    return DOT_AND_PORT.matcher(Ascii.toLowerCase(authority)).replaceFirst("");
  }

  private static String qualifiedName() {
    try {
      return hostOf(InetAddress.getLocalHost().getCanonicalHostName());
    } catch (UnknownHostException e) {
      return "localhost";
    }
  }
}
