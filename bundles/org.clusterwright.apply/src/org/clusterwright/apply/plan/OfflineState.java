package org.clusterwright.apply.plan;

import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.apply.state.ClusterState;
import org.clusterwright.apply.state.Design;
import org.clusterwright.apply.state.SurveyedNode;
import org.clusterwright.apply.step.CmapSettings;
import org.clusterwright.apply.step.LiveCib;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.RequiredPackage;

/** What the nodes have if they are exactly as a design generates them, for a change procedure without SSH. */
public final class OfflineState {
	private OfflineState() {
	}

	/** Nodes that only the later design has are freshly installed. */
	public static ClusterState of(Design earlier, Design later) {
		Set<String> names = new LinkedHashSet<>(later.nodeNames());
		names.addAll(earlier.nodeNames());
		return new ClusterState(names.stream().map(name -> node(earlier, later, name)).toList(), Map.of());
	}

	private static SurveyedNode node(Design earlier, Design later, String name) {
		Map<String, String> sections = new HashMap<>();
		EffectiveCluster cluster = earlier.cluster();
		Optional<EffectiveNode> old = earlier.node(name);
		boolean hasDevice = old.isPresent() && earlier.software().hasCib()
				&& CmapSettings.parse(earlier.text(name, CmapSettings.PATH)).hasQuorumDevice();
		sections.put("facts", "uname " + old.or(() -> later.node(name)).orElseThrow().systemName().value()
				+ (hasDevice ? "\nqdevice-certificates yes" : "") + "\ntimezone "
				+ old.flatMap(_ -> TimeZoneChange.wanted(cluster)).orElse(""));
		if (later.practice().isEmpty()) {
			sections.putAll(BuildProbe.assumedAnswers(cluster, later.cluster(), name));
		}
		// A patch stands for the file that it edits.
		earlier.describedFiles(name).forEach(
				file -> sections.put("file " + file.pathOnNode(), file.content().text()));
		later.files(name).forEach(file -> sections.put("patched " + file.pathOnNode(),
				sections.containsKey("file " + file.pathOnNode()) ? file.content().text() : settingsOf(file)));
		if (old.isPresent()) {
			sections.put("modes", lines(earlier.describedFiles(name).stream()
					.filter(NativeFile.Whole.class::isInstance)
					.map(file -> "%o 0 %s\n%s %2$s".formatted(file.installedMode(), file.pathOnNode(),
							file.access().owner().orElse("root:root")))));
			sections.put("processes", "corosync\npacemakerd\n");
			sections.put("packages", lines(cluster.packages().stream().map(RequiredPackage::name)));
			sections.put("keys", lines(cluster.keyFiles().stream().map(key -> "same  " + key.path().value())));
			sections.put("units", lines(cluster.bootServices().of(old.get()).stream()
					.map(service -> "Names=" + service.name()
					+ " " + service.name() + ".service\nUnitFileState=" + (service.on().value() ? "enabled"
					: "disabled") + "\n")));
			sections.put("mounts", lines(cluster.volumes().all().stream().flatMap(volume -> volume.mount().stream())
					.map(mount -> mount.point().value())));
			if (earlier.software().hasCib()) {
				sections.put("cib", earlier.text(name, LiveCib.PATH));
				SbdComparison.assumedAnswer(cluster).filter(_ -> later.practice().isEmpty())
						.ifPresent(answer -> sections.put("sbd", answer));
			}
		}
		return new SurveyedNode(name, sections);
	}

	/** A new patch is shown whole. Where it opens with its settings, the program that follows is only noise. */
	private static String settingsOf(NativeFile patch) {
		String head = patch.content().text().split("\nfunction ", 2)[0];
		return head.contains("\n\twant(") || head.contains("\n\tset(") ? head : patch.content().text();
	}

	private static String lines(Stream<String> lines) {
		return lines.map(line -> line + "\n").collect(Collectors.joining());
	}
}
