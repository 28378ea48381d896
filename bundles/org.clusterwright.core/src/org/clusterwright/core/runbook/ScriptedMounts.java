package org.clusterwright.core.runbook;

import static org.clusterwright.formats.ShellWords.quote;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

import org.clusterwright.core.bundle.packing.Shipment;
import org.clusterwright.core.document.SiteScript;
import org.clusterwright.core.document.SiteStep;
import org.clusterwright.core.document.SiteStep.Kind;
import org.clusterwright.core.document.SiteStep.Order;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.text.ShellQuote;

/** How a bundle's next.sh mounts the cluster's file systems for their first data. Each step can be repeated. */
public record ScriptedMounts(RunbookCluster site, SiteScript script) {
	/** The state of all storage that the build starts, and that it hands over to Pacemaker in the end. */
	public static final String STORAGE = "storage";

	/** Only the node that fills a service's file system copies its files, so a person must know of the others'. */
	public void askAboutHiddenFiles() {
		Map<String, SiteStep> questions = new LinkedHashMap<>();
		site.cluster().services().all().stream().filter(service -> !service.isVm()).forEach(service -> {
			for (ServiceDisk disk : ServiceData.disks(site, service)) {
				EffectiveNode source = DiskAccess.of(site, service, disk.device()).node();
				// The package of a database makes an empty one on every node, so any files may be its own.
				questions.putIfAbsent(disk.device(), question(node -> node == source ? "true"
						: "has_no_files " + quote(disk.mountPoint()), "This node has files in " + disk.mountPoint()
								+ ". They stay on its own disk, hidden by the cluster's file system; only those of "
								+ source.name().value() + " are copied. Go on if the service does not need them, as "
								+ "on a freshly installed node."));
			}
		});
		questions.values().forEach(step -> script.add(step.withTitle("Service data")));
	}

	private SiteStep question(Function<EffectiveNode, String> test, String text) {
		Map<String, String> tests = new LinkedHashMap<>();
		site.nodes().forEach(node -> tests.put(node.name().value(), test.apply(node)));
		return SiteStep.of(Kind.ASK, Order.LOCAL, List.of(), "").withCommands(tests).withText(text);
	}

	/** For a file system that is mounted without a copy of what lies there. */
	void mountOver(List<EffectiveNode> nodes, String device, String point, String commands) {
		script.add(question(node -> !nodes.contains(node) ? "true"
				: isMounted(device, point) + " || has_no_files " + quote(point),
				"Mounting " + device + " hides the files in " + point + ". If you need them, stop here, and copy them "
						+ "as the runbook's section \"Mount\" says."));
		mount(RunbookCluster.nodeNames(nodes), device, point, commands, STORAGE);
	}

	/** Mounts a service's file system, and fills it. */
	void begin(EffectiveNode node, ServiceDisk disk, List<String> mount, List<String> fill) {
		List<String> where = RunbookCluster.nodeNames(List.of(node));
		mount(where, disk.device(), disk.mountPoint(), CommandChain.of(mount), disk.mountPoint());
		if (!fill.isEmpty()) {
			script.add(SiteStep.run(Order.ORDERED, where, "put_first_data " + quote(disk.mountPoint())
					+ (disk.hasDatabase() ? " database " : " files ") + ShellQuote.single(CommandChain.of(fill))));
		}
	}

	/**
	 * Lets a person add to what {@link #begin} has mounted, and releases it.
	 *
	 * @param request empty if there is nothing to add
	 */
	void end(EffectiveNode node, String point, String request, List<String> release) {
		List<String> where = RunbookCluster.nodeNames(List.of(node));
		if (site.shipment().filter(Shipment::hasSupplies).isPresent()) {
			script.add(SiteStep.run(Order.ORDERED, where, "sh supply.sh"));
		}
		if (!request.isEmpty()) {
			script.add(SiteStep.of(Kind.ASK, Order.ORDERED, where, "").withText(request));
		}
		String unmount = "umount " + quote(point);
		List<String> lines = release.stream()
				.map(line -> line.equals(unmount) ? "! mountpoint -q " + quote(point) + " || " + unmount : line)
				.toList();
		script.add(SiteStep.run(Order.ORDERED, where, RunbookCluster.lines(lines)).withState(point));
	}

	private void mount(List<String> nodes, String device, String point, String commands, String state) {
		String lines = isMounted(device, point) + " || { " + commands + "; }";
		script.add(SiteStep.run(Order.ORDERED, nodes, lines));
		script.add(SiteStep.keep(state, nodes, lines));
	}

	private static String isMounted(String device, String point) {
		return "findmnt --source " + quote(device) + " --mountpoint " + quote(point) + " > /dev/null";
	}
}
