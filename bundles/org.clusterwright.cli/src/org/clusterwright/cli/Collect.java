package org.clusterwright.cli;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

import org.clusterwright.apply.offline.ChangeProcedure;
import org.clusterwright.core.bundle.export.CollectedFolder;
import org.clusterwright.core.bundle.packing.CollectedItems;
import org.clusterwright.core.bundle.packing.CollectedUpdates;
import org.clusterwright.core.bundle.packing.Collector;
import org.clusterwright.core.bundle.packing.CollectorProcess;
import org.clusterwright.core.bundle.packing.InstalledList;
import org.clusterwright.core.bundle.packing.PackingFiles;
import org.clusterwright.core.bundle.packing.PackingItem;
import org.clusterwright.core.bundle.packing.PackingList;
import org.clusterwright.core.bundle.packing.Shipment;
import org.clusterwright.core.output.plan.Plan;
import org.clusterwright.formats.setup.UpdateScript;
import org.clusterwright.model.catalog.StackName;
import org.clusterwright.model.catalog.ValueType;
import org.clusterwright.model.effective.EffectiveCluster;

import com.google.gson.stream.JsonWriter;

/** Fetches what a site without Internet needs, or lists it. */
final class Collect extends Verb {
	private static final String LIST = "--list";
	private static final String SCRIPT = "--script";
	private static final String UPDATES = "--updates";

	Collect() {
		super("collect", "fetch the packages and images that a site without Internet needs");
	}

	@Override
	Syntax syntax() {
		return new Syntax("FILE [-o DIR] [--since OLD] [--updates LIST]... [--sources FILE]... [--also PACKAGE]... "
				+ "[--list] [--script] [--json]")
				.operand(Choices.DESIGN)
				.text("Fills DIR with the design's packages, all their dependencies and its container images, for "
						+ "export --packages or apply --packages. Then it prints the packing list, and what DIR "
						+ "still lacks. It runs apt or dnf, and podman, and installs nothing. After an interruption, "
						+ "run it again. See docs/run/packing.md.")
				.option("-o", "DIR", "the folder; created if necessary")
				.option("--since", "OLD", "only what a cluster that runs the design OLD does not have")
				.repeatable("--updates", "LIST", "fetch the nodes' updates instead, for operate FILE update "
						+ "--packages. Give one LIST for each node: a copy of its /var/lib/dpkg/status, or its "
						+ "output of rpm -qa")
				.repeatable("--sources", "FILE", "use this sources.list, .sources or .repo file in place of this "
						+ "machine's repositories; can be repeated")
				.repeatable("--also", "PACKAGE", "fetch this package too; can be repeated")
				.flag("--list", "fetch nothing, and only print the packing list; DIR is optional")
				.flag("--script", "fetch nothing, and print a script that does it on another machine")
				.flag("--json", "print the packing list as JSON");
	}

	@Override
	int run(Invocation call) throws UsageException, IOException {
		Streams streams = call.streams();
		Arguments arguments = call.arguments();
		if (arguments.operands().size() != 1) {
			throw new UsageException("specify one file");
		}
		if (arguments.has(SCRIPT) && (arguments.has(LIST) || arguments.has("--json")
				|| arguments.value(Arguments.OUTPUT).isPresent() || !arguments.values("--sources").isEmpty())) {
			throw new UsageException(SCRIPT + " goes only with --since and --also, or with " + UPDATES
					+ "; the script takes the rest");
		}
		boolean isForUpdates = !arguments.values(UPDATES).isEmpty();
		if (isForUpdates && (arguments.has(LIST) || arguments.has("--json") || arguments.value("--since").isPresent()
				|| !arguments.values("--also").isEmpty())) {
			throw new UsageException(UPDATES + " goes only with -o, --sources and " + SCRIPT);
		}
		DesignInput source = DesignInput.read(arguments.operands().getFirst(), streams);
		PlannedDesign planned = PlannedDesign.of(source, call.language(),
				isForUpdates || EarlierDesign.isGiven(arguments));
		Optional<Plan> plan = planned.planOrErrors(source, streams);
		if (plan.isEmpty()) {
			return FINDINGS;
		}
		EffectiveCluster cluster = planned.cluster();
		if (isForUpdates) {
			collectUpdates(new Collector(cluster, plan.get(), new PackingList(List.of())), source, arguments, streams);
			return OK;
		}
		Optional<ChangeProcedure> change = EarlierDesign.procedure(arguments, planned.design(), call.language(),
				streams);
		if (change.filter(procedure -> !procedure.obstacles().isEmpty()).isPresent()) {
			return FINDINGS;
		}
		PackingList list = PackingList.of(change.map(ChangeProcedure::earlier), cluster, plan.get());
		if (!arguments.has(LIST)) {
			if (change.filter(old -> old.earlier().cluster().stack().name() != cluster.stack().name()).isPresent()) {
				throw new UsageException("an upgrade of the system cannot be collected; it needs a mirror");
			}
			String script = script(new Collector(cluster, plan.get(), list), arguments.values("--also"));
			if (arguments.has(SCRIPT)) {
				source.deliver(script.getBytes(StandardCharsets.UTF_8), Optional.empty(), streams);
				return OK;
			}
			fetch(script, arguments, streams);
		}
		print(cluster, list, arguments, streams);
		return OK;
	}

	private static void collectUpdates(Collector collector, DesignInput source, Arguments arguments, Streams streams)
			throws UsageException, IOException {
		EffectiveCluster cluster = collector.cluster();
		StackName stack = cluster.stack().name();
		if (!Collector.supports(stack)) {
			throw new UsageException("no updates can be collected for the stack " + stack);
		}
		List<InstalledList> lists = new ArrayList<>();
		for (String file : arguments.values(UPDATES)) {
			lists.add(InstalledList.read(Path.of(file), stack));
		}
		if (lists.size() < cluster.nodes().size()) {
			streams.warn("the design has more nodes than you gave lists. A node with other packages or versions will "
					+ "refuse the folder. On each node, run: " + UpdateScript.listCommand(stack));
		}
		String script = collector.updatesScript(lists);
		if (arguments.has(SCRIPT)) {
			source.deliver(script.getBytes(StandardCharsets.UTF_8), Optional.empty(), streams);
			return;
		}
		fetch(script, arguments, streams);
		CollectedUpdates updates = CollectedFolder.readUpdates(arguments.directory(), cluster.stack());
		if (!updates.unchecked().isEmpty()) {
			streams.warn(updates.uncheckedSentence());
		}
		if (updates.count() == 0) {
			streams.out().line("The repositories have no updates for these nodes.");
			return;
		}
		streams.out().line("Packages in " + arguments.directory() + ": " + updates.count());
		streams.out().line("At the site, run \"clusterwright operate FILE update --packages DIR\". Without SSH, follow "
				+ "\"Install updates\" in the runbook.");
	}

	private static String script(Collector collector, List<String> more) throws UsageException {
		StackName stack = collector.cluster().stack().name();
		if (!Collector.supports(stack)) {
			throw new UsageException("nothing can be collected for the stack " + stack + "; " + LIST
					+ " shows what to put into a folder yourself");
		}
		for (String name : more) {
			if (!ValueType.PACKAGE.accepts(name)) {
				throw new UsageException("--also takes the name of one package, not " + name);
			}
		}
		return collector.script(more);
	}

	private static void fetch(String script, Arguments arguments, Streams streams) throws UsageException, IOException {
		List<String> operands = new ArrayList<>(List.of(arguments.directory().toAbsolutePath().toString()));
		for (String file : arguments.values("--sources")) {
			if (!Files.isRegularFile(Path.of(file))) {
				throw new UsageException("--sources: " + file + " is not a file");
			}
			operands.add(Path.of(file).toAbsolutePath().toString());
		}
		Consumer<String> progress = line -> {
			streams.err().line(line);
			streams.err().flush();
		};
		if (!CollectorProcess.run(script, operands, streams.environment(), progress)) {
			throw new IOException("the collection is not complete; see above");
		}
	}

	private static void print(EffectiveCluster cluster, PackingList list, Arguments arguments, Streams streams)
			throws UsageException, IOException {
		Optional<CollectedItems> collected = Optional.empty();
		if (arguments.value(Arguments.OUTPUT).isPresent()) {
			collected = Optional.of(CollectedFolder.read(arguments.directory(), cluster.stack(), list));
		}
		Shipment shipment = new Shipment(cluster, list, collected, Optional.empty(), false);
		shipment.warnings().forEach(streams::warn);
		if (arguments.has("--json")) {
			new FindingReport().printJson(streams, json -> writeList(json, shipment));
		} else {
			PackingFiles.listText(shipment).lines().forEach(streams.out()::line);
		}
	}

	/** Adds the field "packing" to an object. */
	static void writeList(JsonWriter json, Shipment shipment) throws IOException {
		json.name("packing").beginArray();
		for (PackingItem item : shipment.list().items()) {
			json.beginObject().name("kind").value(item.kind().word()).name("name").value(item.name()).name("for")
					.value(item.why()).name("included").value(shipment.includes(item));
			if (item.isPackage()) {
				json.name("withDependencies").value(shipment.hasDependencies(item));
			}
			FindingReport.texts(json, "nodes", item.nodes());
			json.endObject();
		}
		json.endArray();
	}
}
