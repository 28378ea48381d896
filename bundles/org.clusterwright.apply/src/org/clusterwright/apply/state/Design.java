package org.clusterwright.apply.state;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.core.output.plan.ManagedFiles;
import org.clusterwright.core.output.plan.NodeTree;
import org.clusterwright.core.output.plan.Plan;
import org.clusterwright.core.output.plan.Planner;
import org.clusterwright.dsl.ide.ParsedDesign;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.Procedure;
import org.clusterwright.formats.TracedText;
import org.clusterwright.formats.TracedWriter;
import org.clusterwright.formats.setup.BuildSteps;
import org.clusterwright.formats.stacks.FileMeaning;
import org.clusterwright.model.catalog.ManagedPart;
import org.clusterwright.model.cib.ParameterDigests;
import org.clusterwright.model.effective.BootServices;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.KeyFile;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.effective.RequiredPackage;
import org.clusterwright.model.secrets.StandIns;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.practice.PracticePlan;

/** A design without errors, with the files that it gives each node. For one thread. */
public final class Design {
	private static final Pattern NUMBERED_STAND_IN = Pattern.compile("secret " + StandIns.PREFIX + "\\d+(?![\\w.-])");
	private static final String VALUE = "(?:\"(?:[^\"\\\\]++|\\\\.)*+\"|[\\w.:%+@/-]+)";

	private final ParsedDesign parsed;
	private final EffectiveCluster cluster;
	private final Plan generated;
	private final Optional<PracticePlan> practice;
	private final Plan plan;
	private final Map<String, List<NativeFile>> managedFiles = new ConcurrentHashMap<>();
	private String masked;

	private Design(ParsedDesign parsed, EffectiveCluster cluster, Plan generated, Optional<PracticePlan> practice) {
		this(parsed, cluster, generated, practice, practice.map(PracticePlan::files).orElse(generated));
	}

	private Design(ParsedDesign parsed, EffectiveCluster cluster, Plan generated, Optional<PracticePlan> practice,
			Plan plan) {
		this.parsed = parsed;
		this.cluster = cluster;
		this.generated = generated;
		this.practice = practice;
		this.plan = plan;
	}

	/**
	 * Empty if the design has errors, unless its cluster may have them too. Planning finds out whether it does, and
	 * refuses otherwise.
	 */
	public static Optional<Design> of(ParsedDesign parsed) {
		if (parsed.hasErrors() && parsed.mayDescribeRunningCluster()) {
			return despiteErrors(parsed);
		}
		return parsed.hasErrors() || parsed.root().isEmpty() ? Optional.empty() : Optional.of(generate(parsed));
	}

	/** For an earlier design, which may break a rule that is newer than it. Empty if it has no files. */
	public static Optional<Design> despiteErrors(ParsedDesign parsed) {
		try {
			return parsed.isWhole() ? Optional.of(generate(parsed)) : Optional.empty();
		} catch (IllegalArgumentException | IllegalStateException | NoSuchElementException e) {
			// The formats count on the rules.
			return Optional.empty();
		}
	}

	private static Design generate(ParsedDesign parsed) {
		EffectiveCluster cluster = Stacks.effective(parsed.root().orElseThrow());
		return new Design(parsed, cluster, (Plan) new Planner().plan(cluster, List.of()), Optional.empty());
	}

	/** Whether {@link #textWithoutPasswords} has replaced any in this text. */
	public static boolean standsInForPasswords(String text) {
		return text.contains(StandIns.PREFIX);
	}

	/** The same design, with its files as the nodes of a practice cluster have them. */
	public Design simulated() throws IOException {
		return practice.isPresent() ? this : new Design(parsed, cluster, generated,
				Optional.of(PracticePlan.of(parsed)));
	}

	/** As it was before {@link #on}. The nodes are always asked about this, so that their answers can be compared. */
	public Design asGenerated() {
		return new Design(parsed, cluster, generated, Optional.empty());
	}

	/** The same design, with the files that these nodes are to have. */
	public Design on(ClusterState state) throws IOException {
		return (state.isSimulated() ? simulated() : this).inLayoutOf(state);
	}

	/** On somebody else's machines, corosync.conf and /etc/hosts are edited and not replaced. */
	private Design inLayoutOf(ClusterState state) {
		return managesAll() ? this : new Design(parsed, cluster, generated, practice, new Plan(plan.cluster(), plan
				.trees().stream().map(tree -> new NodeTree(tree.node(), tree.files().stream()
						.map(file -> inLayoutOf(state.node(tree.name()), file)).toList())).toList()));
	}

	private NativeFile inLayoutOf(Optional<SurveyedNode> node, NativeFile file) {
		String path = file.pathOnNode();
		Optional<String> text = node.flatMap(known -> known.file(path))
				.flatMap(own -> FileMeaning.edit(path, own, file.content().text()));
		if (text.isEmpty() || !file.secrets().isEmpty() || !(file instanceof NativeFile.Whole)) {
			return file;
		}
		TracedText edited = new TracedWriter().put(new Origin.Default(cluster.design(), "the node's file"), text.get())
				.finish();
		return new NativeFile.Whole(file.path(), node.get().mode(path).orElse(file.mode()), file.syntax(), edited,
				file.node());
	}

	public boolean manages(ManagedPart part) {
		return cluster.manages(part);
	}

	public boolean managesAll() {
		return cluster.unmanaged().isEmpty();
	}

	/** None if it does not manage them. So it is with the next three. */
	public List<String> packages() {
		return manages(ManagedPart.PACKAGES) ? cluster.packages().stream().map(RequiredPackage::name).toList()
				: List.of();
	}

	public List<BootServices.Service> bootServices(String node) {
		return node(node).filter(_ -> manages(ManagedPart.BOOT)).map(cluster.bootServices()::of).orElse(List.of());
	}

	public List<KeyFile> keyFiles() {
		return cluster.keyFiles().stream().filter(key -> manages(ManagedFiles.partOf(key.path().value()))).toList();
	}

	public BuildSteps buildSteps() {
		return manages(ManagedPart.SYSTEM) ? BuildSteps.of(cluster) : new BuildSteps(List.of());
	}

	public ParsedDesign parsed() {
		return parsed;
	}

	public EffectiveCluster cluster() {
		return cluster;
	}

	public String name() {
		return cluster.name().value();
	}

	public Plan plan() {
		return plan;
	}

	/** The files as they are generated, with their traces, also for a practice cluster. */
	public Plan generated() {
		return generated;
	}

	public Optional<PracticePlan> practice() {
		return practice;
	}

	public List<String> nodeNames() {
		return cluster.nodes().stream().map(node -> node.name().value()).toList();
	}

	public Optional<EffectiveNode> node(String name) {
		return cluster.nodes().stream().filter(node -> node.name().value().equals(name)).findFirst();
	}

	/** The whole files and patches that it manages on a node; none for a node that the design lacks. */
	public List<NativeFile> files(String node) {
		return managedFiles.computeIfAbsent(node, name -> tree(name)
				.flatMap(tree -> ManagedFiles.in(tree, cluster).stream())
				.filter(file -> !(file instanceof NativeFile.Step)).toList());
	}

	/** The same with those that it only describes. */
	public List<NativeFile> describedFiles(String node) {
		return tree(node).flatMap(tree -> tree.files().stream()).filter(file -> !(file instanceof NativeFile.Step))
				.toList();
	}

	public Optional<NativeFile> file(String node, String path) {
		return files(node).stream().filter(file -> file.pathOnNode().equals(path)).findFirst();
	}

	/** The text of a whole file, managed or not; empty if there is none. */
	public String text(String node, String path) {
		return describedFiles(node).stream().filter(file -> file.pathOnNode().equals(path)).findFirst()
				.map(file -> file.content().text()).orElse("");
	}

	/** @param name one of {@link Procedure} */
	public Optional<NativeFile> step(String node, String name) {
		return tree(node).flatMap(tree -> ManagedFiles.in(tree, cluster).stream())
				.filter(file -> file instanceof NativeFile.Step step && step.name().equals(name)).findFirst();
	}

	private Stream<NodeTree> tree(String node) {
		return plan.trees().stream().filter(tree -> tree.name().equals(node));
	}

	public ClusterSoftware software() {
		return ClusterSoftware.of(cluster.stack());
	}

	/**
	 * The text with a secret's name in place of each password that is written out, for plan files and the journal.
	 * Applied again, it leaves those passwords as the cluster has them.
	 */
	public String textWithoutPasswords() {
		if (masked == null) {
			masked = ParameterDigests.blanked(cluster.design(), new WrittenPasswords(parsed).maskedText());
		}
		return masked;
	}

	/** Whether a plan file or the journal has this design, but for its passwords. Older ones number their stand-ins. */
	public boolean isStoredAs(String stored) {
		return stored.equals(parsed.text()) || stored.equals(textWithoutPasswords())
				|| parsed.text().matches(Stream.of(NUMBERED_STAND_IN.split(stored, -1)).map(Pattern::quote)
						.collect(Collectors.joining(VALUE)));
	}
}
