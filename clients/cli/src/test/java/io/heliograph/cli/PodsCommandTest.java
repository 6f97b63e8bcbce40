package io.heliograph.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.heliograph.api.v1.Host;
import io.heliograph.api.v1.HostServiceGrpc;
import io.heliograph.api.v1.KubernetesCondition;
import io.heliograph.api.v1.KubernetesEvent;
import io.heliograph.api.v1.ListHostsResponse;
import io.heliograph.api.v1.ListPodsResponse;
import io.heliograph.api.v1.Pod;
import io.heliograph.api.v1.PodServiceGrpc;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class PodsCommandTest {

  private static final KubernetesCondition CRASHING =
      KubernetesCondition.newBuilder().setLabel("Crash loop").setAbnormal(true).build();

  @AutoClose private final Console console = new Console();

  @Test
  void pods_haveLimitsEventsAndALogSearch_andUnknownRestartsAreNotZero() {
    console.api.answer(
        PodServiceGrpc.getListPodsMethod(),
        ListPodsResponse.newBuilder()
            .addPods(
                Pod.newBuilder()
                    .setName("cart-a")
                    .setNamespace("shop")
                    .setCondition(CRASHING)
                    .setRestartCount(4)
                    .setCpuLimitCores(0.5)
                    .setMemoryLimitBytes(512 << 20)
                    .setCrashLogQuery("k8s.pod.name:cart-a"))
            .addPods(Pod.newBuilder().setName("cart-b").setNode("node-b"))
            .addEvents(KubernetesEvent.newBuilder().setReason("BackOff").setMessage("Restarting"))
            .addSetupHints("Enable the reasons.")
            .build());

    assertThat(console.run("pods", "cart")).isZero();
    assertThat(console.out().replaceAll(" +", " "))
        .contains(
            "shop/cart-a 4 0.5 512 MiB Crash loop",
            "cart-b node-b",
            ": k8s.pod.name:cart-a",
            "BackOff: Restarting",
            "Enable the reasons.");
  }

  @Test
  void hosts_listsAnAbnormalPodFirst() {
    console.api.answer(
        HostServiceGrpc.getListHostsMethod(),
        ListHostsResponse.newBuilder()
            .addHosts(Host.newBuilder().setName("busy"))
            .addHosts(Host.newBuilder().setName("cart-a").setCondition(CRASHING).setRestartCount(4))
            .build());

    assertThat(console.run("hosts", "--pods")).isZero();
    assertThat(console.out()).containsSubsequence("STATUS", "Crash loop, 4 restarts", "busy");
  }
}
