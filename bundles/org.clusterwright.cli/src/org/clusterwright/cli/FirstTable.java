package org.clusterwright.cli;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

import org.clusterwright.model.text.VisibleText;
import org.clusterwright.remote.HostLink;
import org.clusterwright.status.readers.CrmMon;

/** Shows what runs where as soon as one node has said it, while the others are still being read. For any thread. */
public final class FirstTable {
	private static final Duration PATIENCE = Duration.ofSeconds(5);
	private static final int MOST_BYTES = 16 << 20;

	private final Output out;
	private final LocalTerminal terminal;
	private final AtomicBoolean isAsked = new AtomicBoolean();
	private volatile boolean isTooLate;

	FirstTable(Output out, LocalTerminal terminal) {
		this.out = out;
		this.terminal = terminal;
	}

	/** Only the first node is asked. */
	void ask(HostLink link) {
		if (!isTooLate && !isAsked.getAndSet(true)) {
			Thread.ofPlatform().daemon().name("first table").start(() -> read(link).ifPresent(this::print));
		}
	}

	private static Optional<CrmMon> read(HostLink link) {
		String script = "PATH=$PATH:/usr/sbin:/sbin; " + CrmMon.COMMAND;
		try (InputStream in = link.connection().readAsRoot(script, List.of(), PATIENCE)) {
			return CrmMon.read(new String(in.readNBytes(MOST_BYTES), StandardCharsets.UTF_8));
		} catch (IOException e) {
			// The report that follows says why the node does not answer.
			return Optional.empty();
		}
	}

	private void print(CrmMon report) {
		// The terminal is locked while it asks a question, which the table must not interrupt.
		synchronized (terminal) {
			if (!isTooLate) {
				lines(report).forEach(out::line);
				out.flush();
			}
		}
	}

	/** After this, nothing is printed. */
	void cancel() {
		synchronized (terminal) {
			isTooLate = true;
		}
	}

	/**
	 * Empty unless the node speaks for the cluster, since a node that is cut off lists running resources as stopped.
	 */
	public static List<String> lines(CrmMon report) {
		if (!report.hasController() || !report.hasQuorum()) {
			return List.of();
		}
		Map<String, List<String>> rows = new LinkedHashMap<>();
		for (CrmMon.Node node : report.nodes()) {
			rows.put(node.name() + remark(node), resourcesOn(node.name(), report));
		}
		List<String> stopped = new ArrayList<>();
		for (CrmMon.Resource resource : report.resources()) {
			if (resource.instances().stream().noneMatch(one -> one.isActive() || one.isFenceDevice())) {
				stopped.add(resource.id());
			}
		}
		if (!stopped.isEmpty()) {
			rows.put("(stopped)", stopped);
		}
		int width = rows.keySet().stream().mapToInt(String::length).max().orElse(0);
		List<String> lines = new ArrayList<>(List.of("What Pacemaker lists"
				+ (report.isInMaintenance() ? " in maintenance mode" : "") + ", not checked yet:"));
		rows.forEach((label, ids) -> lines.addAll(Paragraph.after(
				"  " + VisibleText.of(label) + " ".repeat(width - label.length() + 2),
				ids.isEmpty() ? "-" : VisibleText.of(String.join(", ", ids)))));
		lines.add("");
		return lines;
	}

	private static String remark(CrmMon.Node node) {
		if (node.isUnclean()) {
			return " (lost, not fenced)";
		} else if (!node.isOnline()) {
			return " (offline)";
		} else if (node.isInMaintenance()) {
			return " (maintenance)";
		}
		return node.isInStandby() ? " (standby)" : "";
	}

	private static List<String> resourcesOn(String node, CrmMon report) {
		List<String> ids = new ArrayList<>();
		for (CrmMon.Resource resource : report.resources()) {
			List<CrmMon.Instance> here = resource.instances().stream()
					.filter(one -> one.isActive() && !one.isFenceDevice() && one.nodes().contains(node)).toList();
			if (!here.isEmpty()) {
				ids.add(resource.id() + remark(resource, here));
			}
		}
		return ids;
	}

	private static String remark(CrmMon.Resource resource, List<CrmMon.Instance> here) {
		if (here.stream().anyMatch(CrmMon.Instance::isFailed)) {
			return " (failed)";
		} else if (here.stream().anyMatch(CrmMon.Instance::isChanging)) {
			return " (changing)";
		} else if (primitives(here) < primitives(resource.instances())) {
			return " (in part)";
		}
		return here.stream().anyMatch(CrmMon.Instance::isPromoted) ? " (promoted)" : "";
	}

	private static long primitives(List<CrmMon.Instance> instances) {
		return instances.stream().map(CrmMon.Instance::id).distinct().count();
	}
}
