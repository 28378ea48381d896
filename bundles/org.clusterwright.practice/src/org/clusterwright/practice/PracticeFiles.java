package org.clusterwright.practice;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

import org.clusterwright.core.output.plan.NodeTree;
import org.clusterwright.core.output.plan.Plan;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.TracedSpan;
import org.clusterwright.formats.TracedText;
import org.clusterwright.formats.TracedWriter;
import org.clusterwright.formats.corosync.SbdFile;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.FileAccess;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.stack.Stacks;

/** Adapts a design's generated files to what practice nodes and their simulated devices can do. */
final class PracticeFiles {
	private static final String COROSYNC = "/etc/corosync/corosync.conf";
	private static final String SBD = "/etc/default/sbd";
	private static final Pattern END = Pattern.compile("\\z");
	private static final Pattern NET_MODEL = Pattern.compile("(?m)^[ \\t]*model:[ \\t]*net");
	private static final Pattern TLS = Pattern.compile("(?m)^[ \\t]*tls:.*\\n");
	private static final Pattern NET_SECTION = Pattern.compile("(?m)^([ \\t]*)net[ \\t]*\\{");
	private static final Pattern CIPHER = Pattern.compile("(?<=name=\"cipher\" value=\")[0-9]+(?=\")");
	private static final Pattern MONITORED_LINK = Pattern.compile("(?m)^( *)<nvpair id=\"(ethmonitor-[^\"]*"
			+ "-instance_attributes)-interface\" name=\"interface\" value=\"([^\"]*)\"/>");

	private PracticeFiles() {
	}

	/** Most patches are left out: they change files of packages that the nodes do not have or use. */
	static Plan of(Plan generated) {
		Map<String, String> bridges = new HashMap<>();
		generated.trees().stream().limit(1)
				.map(tree -> Stacks.effective((Cluster) tree.node().design().eContainer()))
				.flatMap(cluster -> cluster.networks().bridged().stream())
				.forEach(network -> bridges.putIfAbsent(network.carrier().value(), network.device().value()));
		return new Plan(generated.cluster(), generated.trees().stream().map(tree -> of(tree, bridges)).toList());
	}

	private static NodeTree of(NodeTree tree, Map<String, String> bridges) {
		return new NodeTree(tree.node(), tree.files().stream()
				.filter(file -> !(file instanceof NativeFile.Patch patch) || setsOnlySbdTimeout(tree, patch))
				.map(file -> file instanceof NativeFile.Whole whole ? adapt(whole, bridges) : file).toList());
	}

	/** node/fencing.sh gives the file that timeout at the first boot, so apply can change it later. */
	private static boolean setsOnlySbdTimeout(NodeTree tree, NativeFile.Patch patch) {
		if (!patch.target().text().equals(SBD)) {
			return false;
		}
		EffectiveCluster cluster = Stacks.effective((Cluster) tree.node().design().eContainer());
		return cluster.stack().sbd(cluster).filter(sbd -> sbd.disks().isEmpty()
				&& SbdFile.isAsDesigned(cluster, SBD, "SBD_WATCHDOG_TIMEOUT=" + sbd.watchdogSeconds())).isPresent();
	}

	private static NativeFile adapt(NativeFile.Whole file, Map<String, String> bridges) {
		TracedText content = switch (file.path().text()) {
			case COROSYNC -> corosync(file.content());
			// The simulated BMCs offer cipher suite 3 only.
			case PracticePlan.CIB -> monitorBridges(replace(file.content(), CIPHER, _ -> "3"), bridges);
			// Practice nodes lack the accounts of other applications.
			default -> file.access().equals(FileAccess.of(null)) || PracticeOwners.isKept(file) ? file.content()
					: new TracedWriter().put(Origin.derived(file.content().originAt(0).orElseThrow().element(),
							"owned by root"), file.content().text()).finish();
		};
		return content.equals(file.content()) ? file : new NativeFile.Whole(file.path(), file.mode(), file.syntax(),
				content, file.node(), file.keepsPlaceholders());
	}

	/** A node has the bridge of a network, but not the bond or NIC below it. The attribute keeps its name. */
	private static TracedText monitorBridges(TracedText cib, Map<String, String> bridges) {
		return replace(cib, MONITORED_LINK, match -> {
			String bridge = bridges.get(match.group(3));
			String pair = match.group(1) + "<nvpair id=\"" + match.group(2) + "-";
			boolean isNamed = cib.text().contains("\"" + match.group(2) + "-name\"");
			return bridge == null || !bridge.matches("[\\w.-]+") ? match.group()
					: pair + "interface\" name=\"interface\" value=\"" + bridge + "\"/>" + (isNamed ? ""
							: "\n" + pair + "name\" name=\"name\" value=\"ethmonitor-" + match.group(3) + "\"/>");
		});
	}

	private static TracedText corosync(TracedText generated) {
		TracedText conf = generated;
		// Without privileges corosync does not get the socket buffers it asks for, and starts only if that is allowed.
		if (!conf.text().contains("allow_knet_handle_fallback")) {
			conf = replace(conf, END, _ -> "\nsystem {\n    allow_knet_handle_fallback: yes\n}\n");
		}
		// The simulated qnetd host has no certificates.
		if (NET_MODEL.matcher(conf.text()).find()) {
			conf = replace(conf, TLS, _ -> "");
			conf = replace(conf, NET_SECTION, match -> match.group() + "\n" + match.group(1) + "    tls: off");
		}
		return conf;
	}

	private static TracedText replace(TracedText text, Pattern pattern, Function<MatchResult, String> replacement) {
		TracedText result = text;
		for (MatchResult match : pattern.matcher(text.text()).results().toList().reversed()) {
			result = splice(result, match.start(), match.end(), replacement.apply(match));
		}
		return result;
	}

	/** The new text gets the origin of the last character that it replaces or follows. */
	private static TracedText splice(TracedText text, int start, int end, String inserted) {
		List<TracedSpan> spans = new ArrayList<>();
		int from = 0;
		for (TracedSpan span : text.spans()) {
			int to = span.end() < end ? Math.min(span.end(), start) : span.end() - end + start + inserted.length();
			if (to > from) {
				spans.add(new TracedSpan(from, to, span.origin()));
				from = to;
			}
		}
		return new TracedText(text.text().substring(0, start) + inserted + text.text().substring(end), spans);
	}
}
