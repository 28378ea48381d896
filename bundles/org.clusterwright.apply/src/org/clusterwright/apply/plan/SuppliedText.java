package org.clusterwright.apply.plan;

import static org.clusterwright.formats.ShellWords.quote;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

import org.clusterwright.apply.state.Design;
import org.clusterwright.apply.step.Action;
import org.clusterwright.core.bundle.packing.PackingItem;
import org.clusterwright.core.bundle.packing.PackingList;
import org.clusterwright.core.bundle.packing.Shipment;
import org.clusterwright.core.bundle.packing.SuppliedFile;
import org.clusterwright.core.document.DocumentBuilder;
import org.clusterwright.core.document.RichText;
import org.clusterwright.core.probes.ReadinessScript;
import org.clusterwright.model.agents.NeededPaths;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.model.text.WordList;

/** What a change procedure says of the user's own files, such as a renewed certificate. */
final class SuppliedText {
	private final Design earlier;
	private final DocumentBuilder out;
	private final List<SuppliedFile> files;
	/** Those that the earlier design needs too. */
	private final List<SuppliedFile> renewed;

	SuppliedText(Design earlier, Shipment shipment, DocumentBuilder out) {
		this.earlier = earlier;
		this.out = out;
		files = SuppliedFile.in(shipment);
		Set<String> needed = files.isEmpty() ? Set.of() : PackingList.of(earlier.cluster(), earlier.plan())
				.of(PackingItem.Kind.FILE).stream().map(PackingItem::name).collect(Collectors.toSet());
		renewed = files.stream().filter(file -> needed.contains(file.item().name())).toList();
	}

	boolean renews() {
		return !renewed.isEmpty();
	}

	/** A sentence for the summary. */
	String summary() {
		return "It replaces " + WordList.of(renewed.stream().map(file -> RichText.value(file.path())).toList())
				+ " where a node has another version, and then has their servers reload.";
	}

	void install() {
		if (!files.isEmpty()) {
			out.text("Install your own files. The nodes' versions are backed up.");
			run(files, "sh install.sh --live", files.stream().flatMap(file -> file.item().nodes().stream()).toList());
		}
	}

	/** In the directory of the way back. */
	void restore() {
		if (renews()) {
			out.section("Back: Restore your own files");
			run(renewed, "sh ../install.sh --live --previous", earlier.nodeNames());
		}
	}

	private void run(List<SuppliedFile> chosen, String command, List<String> nodes) {
		Map<String, List<String>> groups = new LinkedHashMap<>();
		for (String node : nodes.stream().distinct().toList()) {
			String only = chosen.stream().filter(file -> file.item().nodes().contains(node))
					.map(file -> " --only " + quote(file.path())).distinct().collect(Collectors.joining());
			if (!only.isEmpty()) {
				groups.computeIfAbsent(command + only, _ -> new ArrayList<>()).add(node);
			}
		}
		groups.forEach((line, where) -> out.run(Action.on(where), line));
	}

	/**
	 * A server reads its certificate when it starts or reloads.
	 *
	 * @param bundle the way from the current directory to the new bundle
	 */
	void activate(String title, String bundle, List<String> nodes) {
		if (!renews()) {
			return;
		}
		out.section(title);
		if (earlier.software().hasCib()) {
			String ready = "sh " + bundle + ReadinessScript.NAME;
			out.run(Action.on(nodes), ready).check(List.of(), "no resource is `not ready`");
			out.text("If one of your files is the cause, its server would stop at the next step, and could not start "
					+ "there. Put the right files in place first.");
		}
		Set<String> names = renewed.stream().map(file -> file.item().name()).collect(Collectors.toSet());
		NeededPaths.of(earlier.cluster(), Stacks.resources(earlier.cluster())).all().stream()
				.filter(needed -> names.contains(needed.path().value())).map(needed -> needed.resource().primitive())
				.distinct().forEach(primitive -> activate(primitive.id(), primitive.element().value("class").orElse(""),
						primitive.element().value("type").orElse(""), nodes));
	}

	private void activate(String resource, String standard, String type, List<String> nodes) {
		String restart = "Restart " + resource + " when it suits you, as \"Stop, start or work on a service\" in the "
				+ "runbook says. Until then, it may go on with the files that it has read.";
		if (!standard.equals("systemd")) {
			out.text(RichText.plain(restart));
			return;
		}
		String reload = "! systemctl --quiet is-active " + quote(type) + " || systemctl reload " + quote(type);
		out.run(Action.on(nodes), reload).text("If it cannot reload: " + RichText.plain(restart));
	}
}
