package org.clusterwright.prove;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.clusterwright.core.bundle.export.Manuals;
import org.clusterwright.core.files.Sha256;
import org.clusterwright.core.output.plan.Plan;
import org.clusterwright.core.output.plan.Planner;
import org.clusterwright.core.runbook.Placement;
import org.clusterwright.core.runbook.PlannedTest;
import org.clusterwright.core.runbook.RunbookCluster;
import org.clusterwright.core.runbook.TestPlan;
import org.clusterwright.core.runbook.Timings;
import org.clusterwright.dsl.ide.ClusterLanguage;
import org.clusterwright.dsl.ide.ParsedDesign;
import org.clusterwright.model.catalog.StackName;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.EffectiveService;
import org.clusterwright.model.effective.Failover;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.Finding;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.practice.PracticeException;
import org.clusterwright.practice.PracticePlan;
import org.clusterwright.status.PlannedCluster;

/** The design under test, in plain words that the threads of a proof can share. */
public final class Subject {
	/**
	 * @param ids      of its resource, and of those that branch off from it
	 * @param allowed  the nodes where the design wants it to be able to run
	 * @param possible those of them that have its disks, the one where it normally runs first
	 */
	record Service(List<String> ids, String name, List<String> allowed, List<String> possible) {
		String id() {
			return ids.isEmpty() ? name : ids.getFirst();
		}
	}

	private final EffectiveCluster cluster;
	private final Optional<PracticePlan> practice;
	private final List<String> warnings = new ArrayList<>();
	private final String checksum;
	private final List<String> errors;
	private final PlannedCluster planned;
	private final List<PlannedTest> tests;
	private final List<Service> services;
	private final Timings timings;

	private Subject(EffectiveCluster cluster, Optional<PracticePlan> practice, StackName written, ParsedDesign design) {
		RunbookCluster site = Manuals.site(cluster, (Plan) new Planner().plan(cluster, List.of()));
		this.cluster = cluster;
		this.practice = practice;
		StackName tested = cluster.stack().name();
		if (written != tested) {
			warnings.add("The design is written for " + written + ", but was tested on " + tested + ". The results apply to its cabling and fence methods, not to its " + written + " files or timing.");
		}
		if (design.findings().stream().anyMatch(f -> f.code() == Code.RAW_RUN_BY_ROOT || f.code() == Code.RUN_BY_ROOT)) {
			warnings.add("The design runs its own code as root. The nodes themselves report where services run, so these results are only as trustworthy as that code; 'validate' lists it.");
		}
		checksum = Sha256.of(design.text().getBytes(StandardCharsets.UTF_8));
		errors = design.findings().stream().filter(Finding::isError).map(f -> "Line " + f.place().line() + ": " + f.message()).toList();
		planned = PlannedCluster.of(cluster);
		tests = TestPlan.tests(site);
		timings = Timings.of(site);
		services = cluster.services().all().stream().map(s -> new Service(cluster.stack().resourceIds(cluster, s), s.name().value(), names(s.nodes()), names(Placement.nodes(site, s))))
				.toList();
	}

	/**
	 * For a design whose text is whole; what the rules say about it does not matter. Nobody else may use it meanwhile.
	 *
	 * @param asWritten a language that does not override the stack
	 */
	public static Subject of(ParsedDesign design, ClusterLanguage asWritten) throws PracticeException {
		EffectiveCluster cluster = Stacks.effective(design.root().orElseThrow());
		if (cluster.nodes().isEmpty()) {
			throw new PracticeException("the design has no nodes yet, so there is nothing to test");
		}
		Optional<PracticePlan> practice = PracticePlan.obstacle(cluster).isEmpty() ? Optional.of(PracticePlan.unattended(design))
				: Optional.empty();
		StackName written = Stacks.of(asWritten.parse(design.text()).root().orElseThrow()).name();
		return new Subject(practice.map(PracticePlan::cluster).orElse(cluster), practice, written, design);
	}

	/** What the rules have against the design, if they were asked. */
	List<String> errors() {
		return errors;
	}

	/** What limits the worth of all its results, as sentences. */
	List<String> warnings() {
		return List.copyOf(warnings);
	}

	/** Absent if the design cannot run here. */
	public Optional<PracticePlan> practice() {
		return practice;
	}

	/** Why the design cannot run here, as a clause. */
	public Optional<String> obstacle() {
		return PracticePlan.obstacle(cluster).map(why -> PracticePlan.runs(cluster.stack()) ? why : "the daemons of " + cluster.stack().name() + " cannot run on this machine");
	}

	/** The stack to try instead, if the design's own is what keeps it from running. */
	public Optional<StackName> otherStack() {
		return PracticePlan.runs(cluster.stack()) ? Optional.empty() : PracticePlan.stacks().stream().findFirst();
	}

	/** The SHA-256 of the design's text. */
	String checksum() {
		return checksum;
	}

	public String name() {
		return planned.name();
	}

	public StackName stack() {
		return cluster.stack().name();
	}

	/** The whole test plan. */
	public List<PlannedTest> tests() {
		return tests;
	}

	public synchronized String clusterName() {
		return cluster().name().value();
	}

	/** For one thread at a time: lock this object. */
	EffectiveCluster cluster() {
		return cluster;
	}

	Timings timings() {
		return timings;
	}

	/** Whether anything in the design gives a node a head start, or could. */
	boolean mayDelayFencing() {
		Failover failover = cluster.failover();
		return cluster.daemons().millis("pacemaker", "priority-fencing-delay") > 0 || cluster.nodes().stream().anyMatch(node -> cluster.stack().hasConfiguredFencing(cluster, node)
				|| cluster.fencing().methods(node).stream().limit(1).flatMap(m -> m.calls().stream()).anyMatch(c -> failover.delay(c).millis() + failover.randomDelay(c).millis() > 0));
	}

	List<String> nodes() {
		return planned.nodes().stream().map(PlannedCluster.Node::name).toList();
	}

	/** The design's name for a node that the cluster names so. */
	String called(String name) {
		return planned.called(name);
	}

	/** The cluster's name for a node. */
	String uname(String node) {
		return node(node).uname().value();
	}

	EffectiveNode node(String name) {
		return cluster.nodes().get(nodes().indexOf(name));
	}

	List<Service> services() {
		return services;
	}

	Optional<Service> service(String id) {
		return services.stream().filter(s -> s.ids().contains(id)).findFirst();
	}

	Service service(EffectiveService service) {
		return services.stream().filter(s -> s.name().equals(service.name().value())).findFirst().orElseThrow();
	}

	/** What normally runs on a node and can run elsewhere. */
	List<Service> movable(String node) {
		return services.stream().filter(s -> !s.ids().isEmpty() && s.possible().size() > 1 && s.possible().getFirst().equals(node)).toList();
	}

	/** The design's name for a resource. */
	String name(String id) {
		return planned.services().stream().filter(s -> s.resources().indexOf(id) == 0).map(PlannedCluster.Service::name).findFirst().orElse(id);
	}

	static List<String> names(List<EffectiveNode> nodes) {
		return nodes.stream().map(n -> n.name().value()).toList();
	}
}
