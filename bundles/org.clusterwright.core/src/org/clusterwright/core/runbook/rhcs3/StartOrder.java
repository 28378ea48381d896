package org.clusterwright.core.runbook.rhcs3;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

import org.clusterwright.core.runbook.RunbookCluster;
import org.clusterwright.core.runbook.Storage;
import org.clusterwright.formats.ShellWords;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.EffectiveVolume;

/** What lies between cman and rgmanager on a node, and who starts it: people, services, or the init scripts at boot. */
final class StartOrder {
	private StartOrder() {
	}

	/** The init scripts below the file systems that a service does, or does not, start, in their order. */
	static List<String> scripts(RunbookCluster site, EffectiveNode node, boolean byService) {
		List<String> all = new ArrayList<>();
		if (site.cluster().replication().resources().stream().anyMatch(r -> !r.volumes().isEmpty() && r.isOn(node))) {
			all.add("drbd");
		}
		if (site.cluster().lvmConfiguration().clustered()) {
			all.add("clvmd");
		}
		all.removeIf(s -> startedByService(site, s) != byService);
		return all;
	}

	/** What a person types between cman and rgmanager. */
	static List<String> start(RunbookCluster site, EffectiveNode node) {
		List<String> lines = new ArrayList<>();
		scripts(site, node, false).forEach(s -> lines.add("/etc/init.d/" + s + " start"));
		for (EffectiveVolume v : mounted(site, node, false)) {
			lines.add(startedByInit(site, node, "gfs2") ? "/etc/init.d/gfs2 start" : Storage.mountCommand(v));
		}
		return lines.stream().distinct().toList();
	}

	/** The way back, for what services own or for what they do not. */
	static List<String> stop(RunbookCluster site, EffectiveNode node, boolean byService) {
		List<String> lines = new ArrayList<>();
		for (EffectiveVolume v : mounted(site, node, byService)) {
			lines.add(!byService && startedByInit(site, node, "gfs2") ? "/etc/init.d/gfs2 stop" : "umount " + ShellWords.quote(v.mount().orElseThrow().point().value()));
		}
		List<String> scripts = new ArrayList<>(scripts(site, node, byService));
		Collections.reverse(scripts);
		scripts.forEach(s -> lines.add("/etc/init.d/" + s + " stop"));
		return lines.stream().distinct().toList();
	}

	/** Cluster file systems of a node that a service mounts, or that none does. */
	private static List<EffectiveVolume> mounted(RunbookCluster site, EffectiveNode node, boolean byService) {
		return site.cluster().volumes().all().stream().filter(v -> (v.gfs2().isPresent() || byService) && v.mount().isPresent() && v.mount().get().nodes().contains(node)
				&& site.cluster().volumes().startedByService(v) == byService).toList();
	}

	static long postJoinSeconds(RunbookCluster site) {
		return site.millis("fencing", "post-join-delay").orElse(6000L) / 1000;
	}

	/** Whether a service of rgmanager starts an init script. */
	static boolean startedByService(RunbookCluster site, String script) {
		return site.cluster().services().shared().stream().anyMatch(r -> r.type().equals("script")
				&& (r.name().value().equals(script) || r.parameters().stream().anyMatch(p -> p.key().equals("file") && p.value().value().endsWith("/" + script))));
	}

	/** Whether some file system of the cluster is mounted by the init scripts, and what is below it is started by them. */
	static boolean startedByInit(RunbookCluster site, EffectiveNode node, String script) {
		return site.cluster().bootServices().of(node).stream().anyMatch(s -> s.name().equals(script) && s.on().value());
	}
}
