package org.clusterwright.formats.sysctl;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.clusterwright.formats.NativePath;
import org.clusterwright.formats.imports.FoundFile;
import org.clusterwright.formats.imports.NativeFact;
import org.clusterwright.formats.patches.SettingsPatch;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNetwork;
import org.clusterwright.model.effective.Origin;

/** Keeps the host's firewall away from guests' traffic on bridges, which EL6's FORWARD chain would reject. */
public final class SysctlPatch extends SettingsPatch {
	private static final Pattern SETTING = Pattern.compile("(?m)^(?:\\tset\\(\"|[ \\t]*+)(?:net|kernel|vm|fs|sunrpc|dev)[./][\\w./-]++[ \\t]*+=");
	private static final List<String> BRIDGE = Stream.of("ip6tables", "iptables", "arptables").map(t -> "net.bridge.bridge-nf-call-" + t + " = 0").toList();
	/** The file as EL6 installs it. */
	private static final Set<String> STOCK = Set.of("net.ipv4.ip_forward = 0", "net.ipv4.conf.default.rp_filter = 1", "net.ipv4.conf.default.accept_source_route = 0",
			"kernel.sysrq = 0", "kernel.core_uses_pid = 1", "net.ipv4.tcp_syncookies = 1", "kernel.msgmnb = 65536", "kernel.msgmax = 65536",
			"kernel.shmmax = 68719476736", "kernel.shmall = 4294967296");

	public SysctlPatch() {
		super(new NativePath("/etc/sysctl.conf"), "Patches /etc/sysctl.conf. With net.bridge.bridge-nf-call-* at 0, guests' packets bypass the host's firewall.");
	}

	@Override
	public String id() {
		return "sysctl";
	}

	@Override
	protected List<Effective<String>> settings(EffectiveCluster cluster) {
		List<EffectiveNetwork> bridged = cluster.networks().bridged();
		if (bridged.isEmpty()) {
			return List.of();
		}
		Origin origin = Origin.derived(bridged.get(0).design().getBridge(), "there is a bridge, and the host firewall must not filter guest traffic",
				bridged.stream().map(n -> n.device().origin()).toArray(Origin[]::new));
		return BRIDGE.stream().map(line -> new Effective<>(line, origin)).toList();
	}

	@Override
	protected Optional<String> heading(EffectiveCluster cluster) {
		return cluster.networks().bridged().isEmpty() ? Optional.empty() : Optional.of("Bridged guest traffic bypasses the host firewall.");
	}

	@Override
	public boolean recognises(FoundFile file) {
		return SETTING.matcher(file.text()).find();
	}

	@Override
	public boolean leftAlone(NativeFact fact) {
		String line = fact.key() + " = " + fact.value();
		return STOCK.contains(line) || BRIDGE.contains(line);
	}
}
